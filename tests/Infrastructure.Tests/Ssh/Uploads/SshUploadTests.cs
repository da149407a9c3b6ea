using System.Diagnostics;
using System.Security.Cryptography;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

[Collection(SshTests.Name)]
public sealed class SshUploadTests : IDisposable
{
    private readonly SshLab _lab;
    private readonly string _directory = SshLab.NewDirectory();
    private readonly string _local;
    private readonly string _sha256;
    private readonly byte[] _content = new byte[6_000_000];

    public SshUploadTests(SshLab lab)
    {
        _lab = lab;
        Random.Shared.NextBytes(_content);
        _local = Path.Combine(_directory, "local.tar.gz");
        File.WriteAllBytes(_local, _content);
        _sha256 = Convert.ToHexStringLower(SHA256.HashData(_content));
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Target => $"{_directory}/host's files/kube.tar.gz";

    private string Part => $"{Target}.{_sha256[..12]}.part";

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Upload_NewFile_IsReadableOnlyForRoot()
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);
        var progress = new ProgressList();

        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, progress, Token));

        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
        Assert.Equal(
            "600 700",
            Command.Run("stat", "-c", "%a", Target).Trim() + " " + Command.Run("stat", "-c", "%a", Path.GetDirectoryName(Target)!).Trim()
        );
        Assert.Single(Directory.GetFileSystemEntries(Path.GetDirectoryName(Target)!));
        Assert.Equal(new UploadProgress(0, _content.Length), progress.All[0]);
        Assert.Equal(new UploadProgress(_content.Length, _content.Length), progress.All[^1]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Upload_NewerLeaseHolderBeforeAnyOfItsScripts_PutsNothingInPlace(int script)
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);

        var e = await Assert.ThrowsAsync<CommandFailedException>(() =>
            session.UploadAsync(_local, Target, _sha256, new FenceThatShuts(script), null, Token)
        );

        Assert.Equal(75, e.ExitCode);
        Assert.False(File.Exists(Target));
    }

    [Fact]
    public async Task Upload_NonRootUser_WritesRootsFile()
    {
        _lab.RequireUser("ALL");
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Server.Host(_lab.UserByPassword(_lab.UserPassword), _lab.HostKey()), Token);

        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));

        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
        Assert.Equal("root", Command.Run("stat", "-c", "%U", Target).Trim());
    }

    [Fact]
    public async Task Upload_HostAcceptsNoMoreData_TimesOutAlthoughItResponds()
    {
        _lab.Require();
        using var sessions = _lab.Sessions(new SshSettings { UploadStall = TimeSpan.FromSeconds(1) });
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);

        var e = await Assert.ThrowsAsync<HostTimeoutException>(() =>
            session.UploadAsync(_local, Target, _sha256, new FenceThatHangs(), null, Token).WaitAsync(TimeSpan.FromSeconds(30), Token)
        );

        Assert.Contains("has received less than 16 KiB of local.tar.gz in 1 seconds", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upload_SameContentExists_IsSkipped()
    {
        _lab.Require();
        await using var proxy = new CuttableProxy(_lab.Server.Port);
        var host = _lab.Root();
        host.Port = proxy.Port;
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(host, Token);
        Directory.CreateDirectory(Path.GetDirectoryName(Target)!);
        File.Copy(_local, Target);

        Assert.False(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));

        Assert.True(proxy.Sent < 100_000, $"{proxy.Sent} bytes sent");
    }

    [Fact]
    public async Task Upload_ConnectionCut_NextCallResumes()
    {
        _lab.Require();
        await using var proxy = new CuttableProxy(_lab.Server.Port);
        var host = _lab.Root();
        host.Port = proxy.Port;
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(host, Token);
        proxy.CutAfter(4_000_000);

        await Assert.ThrowsAsync<HostUnreachableException>(() =>
            session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token)
        );
        Assert.False(File.Exists(Target));
        var before = proxy.Sent;
        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));

        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
        Assert.True(proxy.Sent - before < 4_500_000, $"{proxy.Sent - before} bytes sent again");
    }

    [Fact]
    public async Task Upload_SenderDiedSilently_IsEndedAndResumed()
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);
        Directory.CreateDirectory(Path.GetDirectoryName(Target)!);
        await File.WriteAllBytesAsync(Part, _content[..1_000_000], Token);
        using var hanging = Process.Start(
            new ProcessStartInfo("sh", ["-c", "exec >>\"$1\"; (echo $$ >\"$1.pid\"); exec cat", "sh", Part])
            {
                RedirectStandardInput = true,
            }
        )!;
        await Eventually.TrueAsync(() => new FileInfo(Part + ".pid") is { Exists: true, Length: > 0 });

        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));

        await Eventually.TrueAsync(() => hanging.HasExited);
        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
    }

    [Theory]
    [InlineData(1_000_000)]
    [InlineData(6_000_000)]
    [InlineData(7_000_000)]
    public async Task Upload_CorruptPartialFile_IsSentAgain(int length)
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);
        Directory.CreateDirectory(Path.GetDirectoryName(Target)!);
        await File.WriteAllBytesAsync(Part, new byte[length], Token);

        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));

        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
    }

    [Fact]
    public async Task Upload_FileDiffersFromTheRegisteredOne_SaysSo()
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);

        var e = await Assert.ThrowsAnyAsync<HostException>(() =>
            session.UploadAsync(_local, Target, new string('a', 64), NoFence.Instance, null, Token)
        );

        Assert.Contains("register it again", e.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(Path.GetDirectoryName(Target)!));
    }

    [Fact]
    public async Task Upload_NotEnoughSpace_SaysHowMuchIsMissing()
    {
        _lab.Require();
        var small = Path.Combine(_directory, "small");
        Directory.CreateDirectory(small);
        Assert.SkipWhen(Command.Try("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", small).Code != 0, "needs the right to mount");
        try
        {
            using var sessions = _lab.Sessions();
            await using var session = await sessions.OpenAsync(_lab.Root(), Token);

            var e = await Assert.ThrowsAnyAsync<HostException>(() =>
                session.UploadAsync(_local, $"{small}/kube.tar.gz", _sha256, NoFence.Instance, null, Token)
            );

            Assert.Contains("4 MiB free", e.Message, StringComparison.Ordinal);
            Assert.Equal(FailureKind.Busy, e.Kind);
        }
        finally
        {
            Command.Run("umount", small);
        }
    }

    [Fact]
    public async Task Upload_DiskFillsUpMeanwhile_StopsAndSaysSo()
    {
        _lab.Require();
        var small = Path.Combine(_directory, "small");
        Directory.CreateDirectory(small);
        Assert.SkipWhen(Command.Try("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", small).Code != 0, "needs the right to mount");
        try
        {
            using var sessions = _lab.Sessions();
            await using var session = await sessions.OpenAsync(_lab.Root(), Token);
            var filled = false;
            var progress = new ProgressList
            {
                OnReport = _ =>
                {
                    if (!filled)
                    {
                        filled = true;
                        Command.Try("sh", "-c", $"head -c 30M /dev/zero >{small}/filling");
                    }
                },
            };

            var e = await Assert.ThrowsAnyAsync<HostException>(() =>
                session.UploadAsync(_local, $"{small}/kube.tar.gz", _sha256, NoFence.Instance, progress, Token)
            );

            Assert.Equal("The disk of tested is full: local.tar.gz needs 6 MiB. Free disk space. The part sent so far is kept.", e.Message);
        }
        finally
        {
            Command.Run("umount", small);
        }
    }

    [Fact]
    public async Task Upload_Canceled_KeepsWhatWasSent()
    {
        _lab.Require();
        using var sessions = _lab.Sessions();
        await using var session = await sessions.OpenAsync(_lab.Root(), Token);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(Token);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            session.UploadAsync(
                _local,
                Target,
                _sha256,
                NoFence.Instance,
                new ProgressList { OnReport = _ => cancel.Cancel() },
                cancel.Token
            )
        );

        Assert.True(await session.UploadAsync(_local, Target, _sha256, NoFence.Instance, null, Token));
        Assert.Equal(_content, await File.ReadAllBytesAsync(Target, Token));
    }

    private sealed class ProgressList : IProgress<UploadProgress>
    {
        public List<UploadProgress> All { get; } = [];

        public Action<UploadProgress>? OnReport { get; init; }

        public void Report(UploadProgress value)
        {
            All.Add(value);
            OnReport?.Invoke(value);
        }
    }
}
