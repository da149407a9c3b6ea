using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Packages.Sources;

public sealed class IncomingFolderTests : IDisposable
{
    private readonly SourceBench _bench = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task Upload_CutAndPanelKilled_ContinuesAndIsRegistered()
    {
        var begun = _bench.BeginUpload();
        await Assert.ThrowsAsync<IOException>(() =>
            _bench.Folder.AppendAsync(begun.Id, 0, new CutStream(SourceBench.Package, 400_000), Stop)
        );
        _bench.Restart();

        var again = _bench.BeginUpload();
        Assert.Equal((begun.Id, 400_000), (again.Id, again.Received));
        var whole = await _bench.Folder.AppendAsync(again.Id, again.Received, new MemoryStream(SourceBench.Package[400_000..]), Stop);
        var package = await _bench.Intake.AcceptAsync(whole, SourceBench.Sha256, Stop);

        Assert.True(whole.IsWhole);
        Assert.Equal(SourceBench.Sha256, package.Sha256);
        Assert.Equal(SourceBench.Package, await File.ReadAllBytesAsync(package.Path, Stop));
        Assert.Empty(_bench.Folder.List());
        Assert.True(_bench.Folders.DeleteOwn(package.Path));
        Assert.Empty(Directory.EnumerateFileSystemEntries(_bench.PackageDirectory));
    }

    [Fact]
    public async Task Upload_PanelKilledRightAfterRegistration_IsNotRefused()
    {
        var whole = await _bench.Folder.AppendAsync(_bench.BeginUpload().Id, 0, new MemoryStream(SourceBench.Package), Stop);
        var state = Directory.GetFiles(_bench.PackageDirectory, "*.json").Single();
        var text = await File.ReadAllBytesAsync(state, Stop);
        var package = await _bench.Intake.AcceptAsync(whole, null, Stop);
        await File.WriteAllBytesAsync(state, text, Stop);
        _bench.Restart();

        var again = await _bench.Intake.AcceptAsync(Assert.Single(_bench.Folder.List()), null, Stop);

        Assert.Same(package, again);
        Assert.Empty(_bench.Folder.List());
    }

    [Fact]
    public async Task Upload_ChecksumDiffers_IsDeletedAndReported()
    {
        var whole = await _bench.Folder.AppendAsync(_bench.BeginUpload().Id, 0, new MemoryStream(SourceBench.Package), Stop);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.Intake.AcceptAsync(whole, new string('0', 64), Stop));

        Assert.Equal("sha256", Assert.Single(e.Errors).Field);
        Assert.Contains(SourceBench.Sha256, e.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(_bench.PackageDirectory));
        Assert.Empty(_bench.Store.Packages);
    }

    [Fact]
    public async Task Append_PartIsMissing_SaysHowManyBytesExist()
    {
        var begun = _bench.BeginUpload();
        await _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream(SourceBench.Package[..1000]), Stop);

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.Folder.AppendAsync(begun.Id, 2000, new MemoryStream([1]), Stop));

        Assert.StartsWith("1000 bytes of kube1.20.2.tar.gz were received, not 2000", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Append_MoreThanAnnounced_IsRefused()
    {
        var begun = _bench.BeginUpload(size: 10);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream(new byte[11]), Stop)
        );

        Assert.Equal("size", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task Append_TwoAtOnce_OneIsRefused()
    {
        var begun = _bench.BeginUpload();
        using var slow = new WaitingStream();
        var first = _bench.Folder.AppendAsync(begun.Id, 0, slow, Stop);

        await Assert.ThrowsAsync<ConflictException>(() => _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream([1]), Stop));

        slow.End();
        await first;
    }

    [Fact]
    public async Task Append_DiskIsFull_KeepsThePartAndContinuesWhenThereIsSpace()
    {
        const int Size = 40 * 1024 * 1024;
        var begun = _bench.BeginUpload(size: Size);
        _bench.Free = 100;
        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream(new byte[Size]), Stop)
        );
        Assert.Contains("Panel:PackageDirectory", e.Message, StringComparison.Ordinal);
        var there = _bench.Folder.Find(begun.Id)!.Received;
        Assert.InRange(there, 1, Size - 1);

        _bench.Free = 1L << 40;
        Assert.True((await _bench.Folder.AppendAsync(begun.Id, there, new MemoryStream(new byte[Size - there]), Stop)).IsWhole);
    }

    [Fact]
    public void List_UnknownFile_IsIgnored()
    {
        _bench.BeginUpload();
        File.WriteAllText(Path.Combine(_bench.PackageDirectory, "index.json"), "{}");

        Assert.Single(_bench.Folder.List());
    }

    [Fact]
    public void Begin_FolderIsNotWritable_NamesTheSetting()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_bench.PackageDirectory)!);
        File.WriteAllText(_bench.PackageDirectory, "a file in its place");

        Assert.Contains(
            "Panel:PackageDirectory",
            Assert.Throws<ConflictException>(() => _bench.BeginUpload()).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Accept_DeletedWhileItIsRead_IsNotRegistered()
    {
        var begun = _bench.BeginUpload();
        var whole = await _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream(SourceBench.Package), Stop);
        var intake = new PackageIntake(_bench.Store, new LateReader(() => _bench.Folder.Delete(begun.Id)), _bench.Folder);

        await Assert.ThrowsAnyAsync<KeyNotFoundException>(() => intake.AcceptAsync(whole, null, Stop));

        Assert.Empty(_bench.Store.Packages);
    }

    [Fact]
    public async Task Accept_RegisteredElsewhereMeanwhile_KeepsTheFile()
    {
        var begun = _bench.BeginUpload();
        var whole = await _bench.Folder.AppendAsync(begun.Id, 0, new MemoryStream(SourceBench.Package), Stop);
        var first = await _bench.Intake.AcceptAsync(whole, null, Stop);

        var second = await _bench.Intake.AcceptAsync(whole, null, Stop);

        Assert.Equal(first.Id, second.Id);
        Assert.True(File.Exists(first.Path));
    }

    [Fact]
    public void Begin_NoSpaceBesideOtherUploads_IsRefused()
    {
        _bench.Free = 3L << 30;
        _bench.BeginUpload("a.tar.gz", 2L << 30);

        Assert.Throws<ConflictException>(() => _bench.BeginUpload("b.tar.gz", 2L << 30));
        Assert.Single(_bench.Folder.List());
    }

    [Fact]
    public void Upkeep_NoProgressForThreeDays_DeletesIt()
    {
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(2));
        using var upkeep = new IncomingUpkeep(_bench.Folder, time, NullLogger<IncomingUpkeep>.Instance);
        _bench.BeginUpload();

        upkeep.Clean();
        Assert.Single(_bench.Folder.List());
        time.Advance(TimeSpan.FromDays(2));
        upkeep.Clean();

        Assert.Empty(Directory.EnumerateFileSystemEntries(_bench.PackageDirectory));
    }

    [Fact]
    public void FindAt_Folder_ListsFilesNamedLikeAPackage()
    {
        Directory.CreateDirectory(_bench.PackageDirectory);
        foreach (var name in (string[])["kube1.20.0.tar-2.gz", "kube1.19.16.tar.gz", "notes.txt", "kubectl", "other.tar.gz"])
        {
            File.WriteAllText(Path.Combine(_bench.PackageDirectory, name), "");
        }

        Assert.Equal(
            ["kube1.19.16.tar.gz", "kube1.20.0.tar-2.gz"],
            _bench.Folders.FindAt(_bench.PackageDirectory).Select(Path.GetFileName)
        );
        Assert.Equal(["/nowhere/kube.tar.gz"], _bench.Folders.FindAt("/nowhere/kube.tar.gz"));
    }

    [Fact]
    public void FindAt_FolderWithoutPackages_SaysSo()
    {
        Directory.CreateDirectory(_bench.PackageDirectory);

        var e = Assert.Throws<InvalidInputException>(() => _bench.Folders.FindAt(_bench.PackageDirectory));

        Assert.Equal("path", Assert.Single(e.Errors).Field);
        Assert.EndsWith(HiddenDirectories.Hint(_bench.PackageDirectory).English, e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void DeleteOwn_FileElsewhere_IsKept()
    {
        var file = Path.Combine(Directory.CreateDirectory(_bench.PackageDirectory).FullName, "kube1.20.2.tar.gz");
        File.WriteAllText(file, "");

        Assert.False(_bench.Folders.DeleteOwn(file));
        Assert.True(File.Exists(file));
    }

    /// <summary>A sender whose connection breaks.</summary>
    private sealed class CutStream(byte[] content, int length) : MemoryStream(content, 0, length)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            await base.ReadAsync(buffer, cancellationToken) is > 0 and var count ? count : throw new IOException("The link was cut.");
    }

    /// <summary>A sender that takes its time.</summary>
    private sealed class WaitingStream : MemoryStream
    {
        private readonly TaskCompletionSource _end = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void End() => _end.SetResult();

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await _end.Task.WaitAsync(cancellationToken);
            return 0;
        }
    }

    /// <summary>Reads a package while something else happens.</summary>
    private sealed class LateReader(Action meanwhile) : IPackageReader
    {
        private readonly PackageReader _reader = new(TimeProvider.System);

        public async Task<OfflinePackage> ReadAsync(string path, CancellationToken cancellationToken)
        {
            var package = await _reader.ReadAsync(path, cancellationToken);
            meanwhile();
            return package;
        }
    }
}
