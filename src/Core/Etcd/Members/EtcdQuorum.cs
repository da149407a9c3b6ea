using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Etcd;

/// <summary>Decides whether members can leave or join without the loss of etcd's quorum.</summary>
public static class EtcdQuorum
{
    /// <summary>The number of members that must be healthy to commit a change.</summary>
    public static int Majority(int members) => members / 2 + 1;

    /// <summary>
    /// Why a member must not be removed, or null if it can be. etcd needs a majority of healthy members before the removal, to commit it,
    /// and afterwards. All other members must have started.
    /// </summary>
    public static Message? WhyNotRemove(IReadOnlyList<EtcdMember> members, EtcdMember leaving)
    {
        if (!leaving.Learner && members.Count(m => !m.Learner) <= 1)
        {
            return EtcdMessages.LastMember;
        }

        if (members.FirstOrDefault(m => !m.Started && m.Id != leaving.Id) is { } unstarted)
        {
            return EtcdMessages.MemberNotStarted(unstarted);
        }

        if (WhyLost(members) is { } lost)
        {
            return lost;
        }

        // A learner has no vote. It neither counts for the commit of its removal nor for the majority afterwards.
        var remaining = members.Where(m => !m.Learner && m.Id != leaving.Id).ToList();
        var healthyAfter = remaining.Count(m => m.Healthy);
        var after = Majority(remaining.Count);
        return healthyAfter < after ? EtcdMessages.RemovalWouldLoseQuorum(healthyAfter, remaining.Count, after) : null;
    }

    /// <summary>
    /// Why a member must not be restarted, or null if it can be. The others need a majority in the meantime, and etcd must accept writes,
    /// or no pod could leave the master. With one or two members, an interruption is inevitable, and only the other one must be healthy.
    /// </summary>
    /// <param name="members">The members of etcd.</param>
    /// <param name="restarted">The member, or null if the master has none.</param>
    public static Message? WhyNotRestart(IReadOnlyList<EtcdMember> members, EtcdMember? restarted)
    {
        var voters = members.Where(m => !m.Learner).ToList();
        var healthy = voters.Count(m => m.Healthy && m.Id != restarted?.Id);
        var required = voters.Count > 2 ? Majority(voters.Count) : voters.Count - 1;
        return healthy < required ? EtcdMessages.RestartWouldLoseQuorum(healthy, voters.Count, required) : WhyReadOnly(members);
    }

    /// <summary>A message if etcd has lost its quorum, otherwise null.</summary>
    public static Message? WhyLost(IReadOnlyList<EtcdMember> members)
    {
        var voters = members.Where(m => !m.Learner).ToList();
        var healthy = voters.Count(m => m.Healthy);
        return healthy < Majority(voters.Count) ? EtcdMessages.QuorumLost(healthy, voters.Count, Majority(voters.Count)) : null;
    }

    /// <summary>
    /// Why etcd rejects writes because of an alarm, or null if it accepts them. It still has its quorum, and members can leave. But Nodes
    /// cannot be changed and pods cannot move, so the panel starts no change that needs this.
    /// </summary>
    /// <param name="members">The members of etcd.</param>
    /// <param name="leaving">
    /// Members that will leave. If only their data differs, the change is the repair, and the alarm is disarmed afterwards.
    /// </param>
    public static Message? WhyReadOnly(IReadOnlyList<EtcdMember> members, params IReadOnlyCollection<EtcdMember?> leaving) =>
        members.Any(m => m.Alarms.Any(a => a.Name == EtcdAlarm.Corrupt && !leaving.Any(l => l is not null && a.IsAbout(l))))
            ? EtcdMessages.DataDiffers
        : members.Any(m => m.Alarms.Any(a => a.Name == EtcdAlarm.NoSpace)) ? EtcdMessages.DatabaseFull(members)
        : null;

    /// <summary>
    /// The etcd member of a master that will leave, or null. It has the master's address. If the address has changed since the panel read
    /// it, it is the member with the master's name that belongs to no other master.
    /// </summary>
    /// <param name="members">The members of etcd.</param>
    /// <param name="master">The master that will leave.</param>
    /// <param name="masters">The cluster's masters. It does not matter whether they include <paramref name="master"/>.</param>
    public static EtcdMember? Leaving(IReadOnlyList<EtcdMember> members, ClusterMember master, IEnumerable<ClusterMember> masters) =>
        members.FirstOrDefault(m => m.Serves(master.Address))
        ?? members.FirstOrDefault(m => m.Name == master.NodeName && !masters.Any(o => o.HostId != master.HostId && m.Serves(o.Address)));

    /// <summary>
    /// Why masters must not be removed one after the other, or null if they can be. Ignores masters without an etcd member.
    /// </summary>
    /// <param name="members">The current members of etcd.</param>
    /// <param name="leaving">The masters that will leave, in this order.</param>
    /// <param name="masters">The cluster's masters.</param>
    public static Message? WhyNotRemove(
        IReadOnlyList<EtcdMember> members,
        IEnumerable<ClusterMember> leaving,
        IEnumerable<ClusterMember> masters
    )
    {
        foreach (var master in leaving)
        {
            if (Leaving(members, master, masters) is not { } member)
            {
                continue;
            }

            if (WhyNotRemove(members, member) is { } why)
            {
                return EtcdMessages.MasterNotRemovable(master, why);
            }

            members = [.. members.Where(m => m.Id != member.Id)];
        }

        return null;
    }

    /// <summary>
    /// Why no member can be added, or null if one can be. Every member must have started and be healthy, which kubeadm join also checks
    /// (phase check-etcd). A new member counts for the majority as soon as it is added, even before it starts.
    /// </summary>
    public static Message? WhyNotAdd(IReadOnlyList<EtcdMember> members) =>
        WhyReadOnly(members)
        ?? (members.FirstOrDefault(m => !m.Started || !m.Healthy) is not { } peer ? null : EtcdMessages.MemberBlocksJoin(peer, members));

    /// <summary>
    /// True if a second member was added to a single one and never started. etcd then needs two votes but only gets one, so it can commit
    /// nothing, not even the removal. This does not happen with learners, which kubeadm uses since 1.29, because they have no vote:
    /// https://etcd.io/docs/v3.4/learning/design-learner/
    /// </summary>
    public static bool IsLostTo(IReadOnlyList<EtcdMember> members, EtcdMember? survivor, EtcdMember? announced) =>
        members.Count == 2 && survivor is { Started: true } && announced is { Started: false } && !members.Any(m => m.Healthy);
}
