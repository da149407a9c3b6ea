using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Backups;
using ClusterPanel.Infrastructure.Tests.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Backups;

public sealed class DiskFolderTests : FolderTests
{
    private string Folder => Directory.CreateDirectory(Path.Combine(Work, "backups")).FullName;

    [Fact]
    public async Task Write_DiskWouldBeFull_LeavesRoomForTheDatabase()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to mount a small disk");
        Command.Run("mount", "-t", "tmpfs", "-o", "size=260m", "tmpfs", Folder);
        try
        {
            Assert.Contains("is full", await FailureAsync(await OpenAsync(), 8 << 20), StringComparison.Ordinal);
            Assert.Empty(Leftovers());
        }
        finally
        {
            Command.Run("umount", "-l", Folder);
        }
    }

    [Fact]
    public async Task Write_OnANode_StaysAboveTheThresholdOfKubelet()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to mount a small disk");
        Command.Run("mount", "-t", "tmpfs", "-o", "size=1400m", "tmpfs", Folder);
        try
        {
            Command.Run("fallocate", "-l", "1116m", Path.Combine(Folder, "owners"));

            Assert.Contains("evict pods", await FailureAsync(new DiskFolder(Folder, isOnNode: true), 8 << 20), StringComparison.Ordinal);
            await new DiskFolder(Folder, isOnNode: false).WriteAsync("a.gpg", new MemoryStream(new byte[8 << 20]), Stop);
            Assert.Equal(2, Leftovers().Count());
        }
        finally
        {
            Command.Run("umount", "-l", Folder);
        }
    }

    protected override Task<IBackupFolder> OpenAsync() => Task.FromResult(Folders().Open(BackupTarget.Disk, new()));

    protected override IEnumerable<string> Leftovers() => Directory.GetFiles(Folder);
}
