using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Brings the snapshot of a stored backup to the target.</summary>
internal static class SnapshotFile
{
    /// <summary>For one part of a transfer.</summary>
    public const int PartMinutes = 10;

    private static readonly ChangeCommand Receive = new("receive");

    /// <summary>Writes it as <c>etcd.db</c> into a folder, which is emptied first.</summary>
    public static PlannedCommand Plan(string folder) =>
        Receive.Plan(
            BackupStepMessages.ReceiveSnapshot(folder),
            ShellScript.Text("receive-snapshot", ("WORK", folder)),
            PartMinutes,
            BackupStepMessages.PartOfSnapshot
        );

    public static Task<BackupArchive> SendAsync(StepContext context, Guid backupId) =>
        ReadAsync(context, backupId, (snapshot, length) => context.Transfer.SendAsync(Receive, snapshot, length));

    /// <summary>Reads the whole backup.</summary>
    public static Task<BackupArchive> ReadAsync(StepContext context, Guid backupId, Func<Stream, long, Task>? snapshot = null) =>
        ExplainAsync(context, BackupStepMessages.ReadBackup, () => context.Backups.ReadArchiveAsync(backupId, snapshot, context.Stopped));

    /// <summary>Turns a failure of a target into one of the step.</summary>
    public static async Task<T> ExplainAsync<T>(StepContext context, Message what, Func<Task<T>> work)
    {
        try
        {
            return await work();
        }
        catch (ConflictException e)
        {
            throw new BackupFailedException(context.Target.HostName, BackupStepMessages.Failed(what, e.Reason));
        }
    }
}
