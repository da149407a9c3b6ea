using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

[Collection(SshTests.Name)]
public sealed class SshRunTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Run_Script_ReturnsBothStreamsAndTheExitCode()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var lines = new List<OutputLine>();

        var result = await session.RunAsync(
            SshLab.Script("echo \"it's $((40+2))\"\necho wrong >&2\nprintf 'last, ümlaut'\nexit 3") with
            {
                OnLine = lines.Add,
            },
            Token
        );

        Assert.Equal(3, result.ExitCode);
        Assert.Equal("it's 42\nlast, ümlaut", result.Output);
        Assert.Equal("wrong\n", result.Error);
        Assert.Equal(["it's 42", "last, ümlaut"], lines.Where(l => l.Stream == LineSource.Output).Select(l => l.Text));
        Assert.Equal(["wrong"], lines.Where(l => l.Stream == LineSource.Error).Select(l => l.Text));
    }

    [Fact]
    public async Task Run_Script_SaysWhenItStarted()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var before = DateTimeOffset.UtcNow;
        var printed = before;

        var result = await session.RunAsync(SshLab.Script("echo first") with { OnLine = _ => printed = DateTimeOffset.UtcNow }, Token);

        Assert.InRange(result.StartedAt!.Value, before, printed);
    }

    [Fact]
    public async Task Run_Input_ReachesTheScriptUnchanged()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var input = new byte[3_000_000];
        Random.Shared.NextBytes(input);

        var result = await session.RunAsync(SshLab.Script("cat") with { Input = input }, Token);

        Assert.Equal(input, result.RawOutput.ToArray());
    }

    [Fact]
    public async Task Run_InputIsNotRead_EndsWithTheCommand()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);

        var result = await session.RunAsync(SshLab.Script("exit 4") with { Input = new byte[20_000_000] }, Token);

        Assert.Equal(4, result.ExitCode);
    }

    [Fact]
    public async Task Run_Script_IsOnNoCommandLine()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);

        var result = await session.RunAsync(
            SshLab.Script(
                "# marker-qwertz\nread -r secret\ncat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null | tr '\\0' '\\n' "
                    + "| grep -a -e qwert[z] -e yxcv[b] | head -n 5; true"
            ) with
            {
                Input = "marker-yxcvb\n"u8.ToArray(),
            },
            Token
        );

        Assert.Equal("", result.Output);
        Assert.Equal(0, result.ExitCode);
    }

    [Theory]
    [InlineData("clusterpanel-begin")]
    [InlineData("echo a\nclusterpanel-end\necho b")]
    public async Task Run_ScriptWithMarkerLine_IsRefused(string script)
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);

        await Assert.ThrowsAsync<ArgumentException>(() => session.RunAsync(SshLab.Script(script), Token));
    }

    [Fact]
    public async Task Run_TooLong_TimesOutWhileTheRemoteCommandSleeps()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var directory = SshLab.NewDirectory();

        var e = await Assert.ThrowsAsync<HostTimeoutException>(() =>
            session.RunAsync(SshLab.Script($"sleep 30; touch {directory}/ended", TimeSpan.FromMilliseconds(300)), Token)
        );

        Assert.False(File.Exists($"{directory}/ended"));
        Directory.Delete(directory);
        Assert.Contains("may still run", e.Message, StringComparison.Ordinal);
        Assert.Equal("1\n", (await session.RunAsync(SshLab.Script("echo 1"), Token)).Output);
    }

    [Fact]
    public async Task Run_Canceled_ReturnsWhileTheRemoteCommandSleeps()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var directory = SshLab.NewDirectory();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            session.RunAsync(
                SshLab.Script($"echo go; sleep 30; touch {directory}/ended", TimeSpan.FromMinutes(2)) with
                {
                    OnLine = _ => cancel.Cancel(),
                },
                cancel.Token
            )
        );

        Assert.False(File.Exists($"{directory}/ended"));
        Directory.Delete(directory);
    }

    [Fact]
    public async Task Run_ListenerFails_ThrowsItsException()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);

        var e = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            session.RunAsync(SshLab.Script("echo a; sleep 30") with { OnLine = _ => throw new InvalidOperationException("mine") }, Token)
        );

        Assert.Equal("mine", e.Message);
        Assert.Equal("1\n", (await session.RunAsync(SshLab.Script("echo 1"), Token)).Output);
    }

    [Fact]
    public async Task Run_ConnectionKilled_ThrowsAndTheNextCallConnectsAgain()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        const string Kill = """
            p=$$
            until [ "$(cat /proc/$p/comm)" = sshd ]; do p=$(sed 's/^.*) . \([0-9]*\) .*/\1/' /proc/$p/stat); done
            kill -9 "$p"
            sleep 30
            """;

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => session.RunAsync(SshLab.Script(Kill), Token));

        Assert.Contains("lost during \"Try something\"", e.Message, StringComparison.Ordinal);
        Assert.Equal("again\n", (await session.RunAsync(SshLab.Script("echo again"), Token)).Output);
    }

    [Fact]
    public async Task Run_ConnectionStalls_TimesOut()
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        using var sessions = lab.Sessions(
            new SshSettings
            {
                ProbeAfter = TimeSpan.FromMilliseconds(300),
                ProbeTimeout = TimeSpan.FromSeconds(3),
                AnswerTimeout = TimeSpan.FromSeconds(5),
            }
        );
        var host = lab.Root();
        host.Port = proxy.Port;
        await using var session = await sessions.OpenAsync(host, Token);

        await Assert.ThrowsAsync<HostUnreachableException>(() =>
            session.RunAsync(SshLab.Script("echo here; sleep 30") with { OnLine = _ => proxy.Freeze() }, Token)
        );

        proxy.Thaw();
        Assert.Equal("again\n", (await session.RunAsync(SshLab.Script("echo again"), Token)).Output);
    }

    [Fact]
    public async Task Run_ConnectionCutInsideTheScript_RunsNoPartOfIt()
    {
        lab.Require();
        var directory = SshLab.NewDirectory();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        using var sessions = lab.Sessions();
        var host = lab.Root();
        host.Port = proxy.Port;
        await using var session = await sessions.OpenAsync(host, Token);
        var filling = string.Concat(Enumerable.Repeat("# " + new string('x', 998) + "\n", 1500));
        proxy.CutAfter(200_000);

        await Assert.ThrowsAsync<HostUnreachableException>(() =>
            session.RunAsync(SshLab.Script($"touch {directory}/ran\n{filling}"), Token)
        );

        Assert.Equal(
            "no\n",
            (await session.RunAsync(SshLab.Script($"if [ -e {directory}/ran ]; then echo yes; else echo no; fi"), Token)).Output
        );
        Directory.Delete(directory, true);
    }

    [Fact]
    public async Task Run_MillionLines_KeepsOnlyBeginningAndEnd()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var count = 0;

        var result = await session.RunAsync(SshLab.Script("seq 1000000", TimeSpan.FromMinutes(2)) with { OnLine = _ => count++ }, Token);

        Assert.Equal(1_000_000, count);
        Assert.StartsWith("1\n2\n3\n", result.Output, StringComparison.Ordinal);
        Assert.EndsWith("\n999999\n1000000\n", result.Output, StringComparison.Ordinal);
        Assert.Contains("bytes omitted", result.Output, StringComparison.Ordinal);
        Assert.InRange(result.RawOutput.Length, BoundedOutput.Limit, BoundedOutput.Limit + 100);
    }

    [Fact]
    public async Task Run_EndlessOutput_IsStoppedWithLittleMemory()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        var before = GC.GetTotalAllocatedBytes();

        var e = await Assert.ThrowsAsync<HostAnswerException>(() =>
            session.RunAsync(SshLab.Script("yes ''", TimeSpan.FromMinutes(2)), Token)
        );

        Assert.Equal($"The output of \"Try something\" of {session.Host.Name} cannot be read: it has more than 16 MiB.", e.Message);
        // Other tests allocate at the same time. Without the limit, it would be many GiB.
        Assert.InRange(GC.GetTotalAllocatedBytes() - before, 0, 1L << 30);
        Assert.Equal("still there\n", (await session.RunAsync(SshLab.Script("echo still there"), Token)).Output);
    }

    [Fact]
    public async Task Run_FourMebibytes_AreComplete()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);

        var result = await session.RunAsync(SshLab.Script("head -c 4194304 /dev/zero | tr '\\0' ä"), Token);

        Assert.Equal(4_194_304, result.RawOutput.Length);
    }

    [Fact]
    public async Task Run_ManyAtOnce_ShareOneConnection()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        var host = lab.Root();
        await using var first = await sessions.OpenAsync(host, Token);
        await using var second = await sessions.OpenAsync(host, Token);

        var connections = await Task.WhenAll(
            Enumerable
                .Range(0, 40)
                .Select(async i =>
                    (await (i % 2 == 0 ? first : second).RunAsync(SshLab.Script("sleep 0.05; echo $SSH_CONNECTION"), Token)).Output
                )
        );

        Assert.Single(connections.Distinct());
    }

    [Fact]
    public async Task Run_OthersAreCanceled_CommandsOnTheSameConnectionContinue()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        using var done = new CancellationTokenSource();
        var neighbours = Enumerable
            .Range(0, 2)
            .Select(_ =>
                Task.Run(
                    async () =>
                    {
                        var connections = new HashSet<string>();
                        while (!done.IsCancellationRequested)
                        {
                            connections.Add((await session.RunAsync(SshLab.Script("echo $SSH_CONNECTION"), Token)).Output);
                        }

                        return connections;
                    },
                    Token
                )
            )
            .ToList();

        for (var i = 0; i < 24; i++)
        {
            // At every moment of a command: while its channel opens, while its input is sent, while it runs.
            using var cancel = new CancellationTokenSource(TimeSpan.FromMilliseconds(5 + 8 * i));
            try
            {
                await session.RunAsync(
                    SshLab.Script(i % 3 == 0 ? "sleep 1" : "cat >/dev/null") with
                    {
                        Input = new byte[i % 2 == 0 ? 8_000_000 : 10],
                    },
                    cancel.Token
                );
            }
            catch (OperationCanceledException) { }
        }

        await done.CancelAsync();
        Assert.Single((await Task.WhenAll(neighbours)).SelectMany(c => c).Distinct());
    }

    [Fact]
    public async Task Run_NoisyLoginShell_DoesNotShiftTheOutput()
    {
        lab.RequireUser("NOPASSWD: ALL");
        File.WriteAllText($"/home/{lab.User}/.bashrc", "echo 'Welcome to this machine!'\n");
        using var server = await lab.StartServerAsync("SetEnv SHLVL=0");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.UserByPassword(null), lab.HostKey()), Token);

        var result = await session.RunAsync(SshLab.Script("echo mine"), Token);
        File.WriteAllText($"/home/{lab.User}/.bashrc", "");

        Assert.Equal("mine\n", Encoding.UTF8.GetString(result.RawOutput.Span));
    }
}
