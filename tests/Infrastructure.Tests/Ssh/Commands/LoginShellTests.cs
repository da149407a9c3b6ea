using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>
/// Hosts whose login shell does something other than run commands. The panel must not send it a secret, and must not show one from its
/// output.
/// </summary>
[Collection(SshTests.Name)]
public sealed class LoginShellTests(SshLab lab) : IDisposable
{
    private readonly string _directory = SshLab.NewDirectory();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Input => Path.Combine(_directory, "input");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("exec dash", "starts another program")]
    [InlineData("dash", "starts another program")]
    [InlineData("exec bash --norc", "starts another program")]
    [InlineData("exec busybox sh", "starts another program")]
    [InlineData("exec zsh-that-is-missing", "not found")]
    [InlineData("exec fish-that-is-missing", "not found")]
    [InlineData("exec false", "ends or starts another program")]
    [InlineData("exec head -n 1", "ends or starts another program")]
    public async Task Open_StartupFileStartsAnotherProgram_SaysSoAndSendsNoSecret(string line, string cause)
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("SetEnv SHLVL=0");
        using var sessions = lab.Sessions();
        await WithStartFileAsync($"exec 0< <(tee {Input})\n{line}\n", async () =>
        {
            var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
                sessions.OpenAsync(server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token)
            );

            Assert.Contains(cause, e.Message, StringComparison.Ordinal);
            Assert.Contains("login shell", e.Message, StringComparison.Ordinal);
            Assert.Contains("no secret was sent", e.Message, StringComparison.Ordinal);
            Assert.DoesNotContain(lab.UserPassword, $"{e}", StringComparison.Ordinal);
            Assert.DoesNotContain(lab.UserPassword, await File.ReadAllTextAsync(Input, Token), StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Run_StartupFileNowStartsAnotherProgram_SendsNeitherScriptNorInput()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("SetEnv SHLVL=0");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token);
        await WithStartFileAsync($"exec 0< <(tee {Input})\nexec dash\n", async () =>
        {
            var command = SshLab.Script("echo script") with { Input = "a join token\n"u8.ToArray() };

            var e = await Assert.ThrowsAsync<HostAuthenticationException>(() => session.RunAsync(command, Token));

            Assert.Contains("starts another program", e.Message, StringComparison.Ordinal);
            var sent = await File.ReadAllTextAsync(Input, Token);
            Assert.All([lab.UserPassword, "a join token", "echo script"], secret =>
                Assert.DoesNotContain(secret, sent, StringComparison.Ordinal)
            );
        });
    }

    [Fact]
    public async Task Open_ShellNeverResponds_TimesOut()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("SetEnv SHLVL=0");
        using var sessions = lab.Sessions(new SshSettings { DialTimeout = TimeSpan.FromSeconds(2) });
        await WithStartFileAsync("exec cat\n", async () =>
        {
            var e = await Assert.ThrowsAsync<HostTimeoutException>(() =>
                sessions.OpenAsync(server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token)
            );

            Assert.Contains("its login shell ran no command within 2 seconds. No secret was sent.", e.Message, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Open_ShellPrintsItsInput_IsShownWithoutThePassword()
    {
        lab.RequireUser(null);
        var shell = Path.Combine(_directory, "shell");
        await File.WriteAllTextAsync(
            shell,
            "#!/bin/bash\necho \"$@\" >&2\ntee $0.input | /bin/bash \"$@\"\nr=$?\ncat $0.input >&2\nexit $r\n",
            Token
        );
        Command.Run("chmod", "-R", "777", _directory);
        Command.Run("usermod", "-s", shell, lab.User);
        try
        {
            using var sessions = lab.Sessions();
            var host = lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey());
            await using var session = await sessions.ConnectAsync(host, Token);

            // The message quotes the last line.
            var command = SshLab.Script("true") with { Input = Encoding.UTF8.GetBytes(lab.UserPassword + "\n") };
            var e = await Assert.ThrowsAsync<HostAuthenticationException>(() => session.RunAsync(command, Token));

            Assert.Contains(lab.UserPassword, await File.ReadAllTextAsync(shell + ".input", Token), StringComparison.Ordinal);
            Assert.DoesNotContain(lab.UserPassword, $"{e}", StringComparison.Ordinal);
            Assert.EndsWith("[redacted]", e.Message, StringComparison.Ordinal);
        }
        finally
        {
            Command.Run("usermod", "-s", "/bin/bash", lab.User);
        }
    }

    [Theory]
    [InlineData("/bin/dash")]
    [InlineData("/usr/bin/zsh")]
    [InlineData("/usr/bin/fish")]
    [InlineData("/usr/bin/tcsh")]
    public async Task Open_AnotherLoginShell_Works(string shell)
    {
        lab.RequireUser("ALL");
        Assert.SkipUnless(File.Exists(shell), $"needs {shell}");
        Command.Run("usermod", "-s", shell, lab.User);
        try
        {
            using var sessions = lab.Sessions();
            await using var session = await sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token);

            Assert.Equal(
                "0\ngiven",
                (await session.RunAsync(SshLab.Script("id -u; cat") with { Input = "given"u8.ToArray() }, Token)).Output
            );
        }
        finally
        {
            Command.Run("usermod", "-s", "/bin/bash", lab.User);
        }
    }

    [Fact]
    public async Task LastLines_SecretsOfTheCredential_AreHidden()
    {
        lab.RequireUser("ALL");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token);

        var result = await session.RunAsync(SshLab.Script($"echo 'dash: 1: {lab.UserPassword}: not found' >&2; exit 1"), Token);

        Assert.Equal("dash: 1: [redacted]: not found", result.LastLine);
    }

    private async Task WithStartFileAsync(string text, Func<Task> work)
    {
        var file = $"/home/{lab.User}/.bashrc";
        await File.WriteAllTextAsync(file, text, Token);
        Command.Run("chmod", "644", file);
        Command.Run("chmod", "777", _directory);
        try
        {
            await work();
        }
        finally
        {
            await File.WriteAllTextAsync(file, "", CancellationToken.None);
        }
    }
}
