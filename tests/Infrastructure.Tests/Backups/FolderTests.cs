using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Backups;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Tests.Backups;

/// <summary>What every kind of target must do.</summary>
public abstract class FolderTests : IDisposable
{
    protected static CancellationToken Stop => TestContext.Current.CancellationToken;

    protected string Work { get; } = Directory.CreateTempSubdirectory("cp-backups-").FullName;

    [Fact]
    public async Task Write_FileOfSeveralParts_IsReadBackAndDeleted()
    {
        using var folder = await OpenAsync();
        var content = new byte[12 << 20];
        new Random(1).NextBytes(content);
        using var read = new MemoryStream();

        await folder.WriteAsync("a.gpg", new Content(content, fails: false), Stop);
        await using (var file = await folder.OpenAsync("a.gpg", Stop))
        {
            await file.CopyToAsync(read, Stop);
        }

        Assert.True(content.AsSpan().SequenceEqual(read.ToArray()));
        Assert.Equal(content.Length, await folder.FindSizeAsync("a.gpg", Stop));
        await folder.DeleteAsync("a.gpg", Stop);
        await folder.DeleteAsync("a.gpg", Stop);
        Assert.Null(await folder.FindSizeAsync("a.gpg", Stop));
        Assert.Empty(Leftovers());
    }

    [Fact]
    public async Task Write_ContentFailsHalfway_LeavesNothing()
    {
        using var folder = await OpenAsync();

        await Assert.ThrowsAsync<InvalidDataException>(() => folder.WriteAsync("a.gpg", new Content(new byte[7 << 20], fails: true), Stop));

        Assert.Empty(Leftovers());
        await Assert.ThrowsAnyAsync<Exception>(() => folder.OpenAsync("a.gpg", Stop));
    }

    public virtual void Dispose()
    {
        Directory.Delete(Work, recursive: true);
        GC.SuppressFinalize(this);
    }

    protected abstract Task<IBackupFolder> OpenAsync();

    /// <summary>The files on the server's disk that belong to a backup, complete or not.</summary>
    protected abstract IEnumerable<string> Leftovers();

    protected IBackupFolders Folders(bool allowsLoopback = true) =>
        new BackupFolders(
            Options.Create(new PanelOptions { DataDirectory = Work, LocalPackageServers = { allowsLoopback ? "127.0.0.1" : "a.invalid" } })
        );

    protected static async Task<string> FailureAsync(IBackupFolder folder, int size = 1000)
    {
        using (folder)
        {
            return (
                await Assert.ThrowsAnyAsync<Exception>(() => folder.WriteAsync("a.gpg", new Content(new byte[size], fails: false), Stop))
            ).Message;
        }
    }

    // Like a backup, it does not know its length.
    private sealed class Content(byte[] bytes, bool fails) : MemoryStream(bytes)
    {
        public override bool CanSeek => false;

        public override long Length => throw new NotSupportedException();

        public override int Read(byte[] buffer, int offset, int count) =>
            base.Read(buffer, offset, count) is var read && read == 0 && fails ? throw new InvalidDataException() : read;
    }
}
