using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a restore loses, for its plan.</summary>
internal static class RestoreWarnings
{
    public static Message? Of(
        Backup backup,
        ClusterSpec before,
        ClusterSpec after,
        RestoredNodes nodes,
        IReadOnlyList<ClusterMember> lost,
        Message? unconfirmed
    ) =>
        ChangesMessages.Together(
            BackupChangeMessages.LaterWritesLost(backup.TakenAt.ToUniversalTime()),
            nodes.WithQuorum is not null
                ? BackupChangeMessages.UndoneByBackup
                : About(nodes.Stopped, masters => BackupChangeMessages.UndoneByHand(masters, KeptEtcdData.BeforeRestore(after))),
            nodes is { WithQuorum: not null, KeepsDataApart: true }
                ? About(nodes.Stopped, masters => BackupChangeMessages.DataStays(masters, KeptEtcdData.BeforeRestore(after)))
                : null,
            backup.VerifiedAt is null ? BackupChangeMessages.NotVerified : null,
            after.Version == before.Version
                ? null
                : BackupChangeMessages.VersionGoesBack(before.Version.ToString(), after.Version.ToString()),
            About(nodes.Cleaned.Intersect(after.Members), BackupChangeMessages.NodesJoinAgain),
            About(nodes.Cleaned.Except(after.Members), BackupChangeMessages.MastersLeave),
            About(lost, BackupChangeMessages.HostsLeaveUncleaned),
            About(after.Members.Except([.. nodes.Kept, .. nodes.Cleaned, .. nodes.Added]), BackupChangeMessages.WorkersUnreached),
            after.HasOwnNetwork && nodes is { WithQuorum: null, Kept: [] } && !nodes.Cleaned.Intersect(after.Members).Any()
                ? About(nodes.Added, BackupChangeMessages.NoImagesLeft)
                : null,
            unconfirmed
        );

    public static Message AboutRuntime(ClusterSpec before, ClusterSpec after) =>
        BackupChangeMessages.RuntimeOfPackage(ContainerRuntimes.Of(before).Name, ContainerRuntimes.Of(after).Name);

    private static Message? About(IEnumerable<ClusterMember> nodes, Func<Message, Message> sentence) =>
        nodes.ToList() is [_, ..] some ? sentence(PlanMessages.Names(some)) : null;
}
