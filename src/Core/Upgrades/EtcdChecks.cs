using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The upgrade checks that concern etcd.</summary>
internal static class EtcdChecks
{
    // Kubernetes 1.34 has etcd 3.6, which reads its members from the database. Earlier versions only write them there, and can have kept
    // former members, and masters without the vote that they got after joining. 3.5.24 corrects the votes, and 3.5.26 the members, but
    // kubeadm 1.33 installs no later version than 3.5.24: https://etcd.io/blog/2025/zombie_members_upgrade/ and
    // https://etcd.io/blog/2025/upgrade_from_3.5_to_3.6_issue_followup/
    // A cluster that has kept its masters only gets a warning: its former members are at most those of joins that were undone.
    private static readonly Version CorrectsVotes = new(3, 5, 24);
    public static readonly Version CorrectsMembers = new(3, 5, 26);

    // Kubernetes 1.37 has etcd 3.7, and kubeadm upgrades to it from 3.6.8: https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
    private static readonly Version NeededBefore37 = new(3, 6);
    public static readonly Version RecommendedBefore37 = new(3, 6, 11);

    /// <summary>All members have started, vote, are healthy and belong to a master.</summary>
    public static Finding CheckMembers(ClusterSpec spec, IReadOnlyList<EtcdMemberState> members)
    {
        List<Message> wrong =
        [
            .. members.Select(m => WhyWrong(spec, m)).OfType<Message>(),
            .. spec.ControlPlane.Where(c => !members.Any(m => m.Member.Serves(c.Address))).Select(UpgradesMessages.MasterWithoutMember),
        ];
        var found = UpgradeChecks.EtcdMembers.Found(UpgradesMessages.MembersHealthy(members.Count(m => m.Member.Healthy), members.Count));
        return wrong.Count == 0 ? found : found.Fails(UpgradesMessages.RepairEtcd).Affects(wrong);
    }

    /// <summary>No alarm is active.</summary>
    public static Finding CheckAlarms(IReadOnlyList<EtcdMemberState> members)
    {
        List<string> alarms = [.. members.SelectMany(m => m.Member.Alarms).Select(a => a.Name).Distinct()];
        return alarms.Count == 0
            ? UpgradeChecks.EtcdAlarms.Found(UpgradesMessages.None)
            : UpgradeChecks.EtcdAlarms.Found(string.Join(", ", alarms)).Fails(UpgradesMessages.EndAlarms).Affects(alarms);
    }

    /// <summary>All members have the same version, from which the next one can be reached.</summary>
    /// <param name="spec">The cluster in its new version.</param>
    /// <param name="wasRestored">True if etcd is known to have been restored.</param>
    /// <param name="update">The patch that the upgrade installs first, or null.</param>
    public static Finding CheckVersion(
        ClusterSpec spec,
        IReadOnlyList<EtcdMemberState> members,
        bool wasRestored = false,
        EtcdUpdate? update = null
    )
    {
        List<string> versions = [.. members.Select(m => m.Version).Where(v => v.Length > 0).Distinct().Order(StringComparer.Ordinal)];
        var oldest =
            spec.Version.IsAtLeast(1, 37) ? NeededBefore37
            : !spec.Version.IsAtLeast(1, 34) ? null
            : spec.HasKeptMasters && !wasRestored ? CorrectsVotes
            : CorrectsMembers;
        var recommended =
            spec.Version.IsAtLeast(1, 37) ? RecommendedBefore37
            : spec.Version.IsAtLeast(1, 34) ? CorrectsMembers
            : null;
        var found = UpgradeChecks.EtcdVersion.Found(string.Join(", ", versions), recommended?.ToString());
        // The members can differ, after an upgrade that was stopped.
        if (update is not null && !IsBefore(new(update.Needed.Major, update.Needed.Minor)))
        {
            return IsBefore(update.Needed) ? found with { Measured = UpgradesMessages.EtcdUpdatedFirst(found.Measured, update) } : found;
        }

        var next = spec.Version.Release.EtcdVersion;
        // If a member already has the next version, an earlier upgrade was stopped, and this one completes it.
        if (versions.Count > 1 && !versions.Any(v => Version.TryParse(v, out var own) && own >= new Version(next.Major, next.Minor)))
        {
            return found.Fails(UpgradesMessages.CompleteEtcdUpgrade).Affects(members.Select(m => $"{m.Member.Name} {m.Version}"));
        }

        // Without a record, a master that has left may have been lost in a recovery.
        if (RevivesMembers(spec.Version, versions) && (wasRestored || !spec.HasKeptMasters))
        {
            return found.FailsOrWarns(wasRestored, UpgradesMessages.FormerMembersReturn(spec.Version, wasRestored));
        }

        if (oldest is not null && IsBefore(oldest))
        {
            return found.Fails(
                EtcdUpdate.For(spec.Version) is { } missing && !IsBefore(new(oldest.Major, oldest.Minor))
                    ? UpgradesMessages.EtcdUpdateMissing(missing)
                    : UpgradesMessages.UpgradeEtcdFirst(oldest)
            ) with
            {
                Limit = oldest.ToString(),
            };
        }

        return recommended is not null && IsBefore(recommended) ? found.Warns(UpgradesMessages.EtcdRecommended(recommended)) : found;

        bool IsBefore(Version limit) => versions.Any(v => Version.TryParse(v, out var own) && own < limit);
    }

    // A restore by etcd 3.4 leaves the former members in the database, and 3.5.0 reads them: https://github.com/etcd-io/etcd/issues/13196
    // If a member already has 3.5, a refusal comes too late, and would only prevent the completion of the upgrade.
    private static bool RevivesMembers(KubernetesVersion next, List<string> versions) =>
        next is { Minor: 22, Patch: < 17 } && versions.All(v => v.StartsWith("3.4.", StringComparison.Ordinal));

    private static Message? WhyWrong(ClusterSpec spec, EtcdMemberState state)
    {
        var member = state.Member;
        return !member.Started ? UpgradesMessages.MemberNotStarted(member)
            : !spec.ControlPlane.Any(c => member.Serves(c.Address)) ? UpgradesMessages.MemberWithoutMaster(member)
            : member.Learner || state.Learner ? UpgradesMessages.MemberIsLearner(member)
            : !member.Healthy ? UpgradesMessages.MemberUnhealthy(member)
            : null;
    }
}
