using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

internal static class EtcdStepMessages
{
    public const string ReadMembers = "Read etcd's member list and each member's health";

    public const string ReadAlarms = "Read etcd's active alarms";

    public const string MembersHaveDifferentData = "The data of the etcd members differs (alarm CORRUPT)";

    public const string ReplaceMasterFirst = "Replace the master that the cluster's page names before you free space.";

    public const string MemberId = "the member's ID";

    public const string MembersAreUnreadable = "etcd's members could not be read";

    public const string MemberList = "The etcd member list";

    public const string MemberIsNotRemovable = "Its etcd member cannot be removed";

    public const string MemberIsHealthy = "its etcd member to be healthy";

    public const string MemberIsCopyingData = "it is copying the data from the others, or this host's disk is slow";

    public const string EtcdIsUnresponsive = "etcd does not respond";

    public const string OtherMembersAreHealthy = "every other etcd member to be healthy, before this one is restarted";

    public const string MasterIsDown = "a master is down or overloaded";

    public const string CompactAfterSnapshot =
        "Save and verify a snapshot of etcd on this master, then compact etcd to its current revision";

    public const string MajorityIsHealthy = "a majority of the etcd members to be healthy";

    public const string ReadDatabaseSize = "Read the size of etcd's database file, and how much of it is in use";

    public const string DefragmentMember = "Defragment this master's etcd member; if it is the leader, move the leadership first";

    public const string MemberAndMajorityAreHealthy = "its etcd member and a majority of all members to be healthy";

    public const string StatusIsUnreadable = "The status of its etcd member could not be read";

    public static string NothingToFree(EtcdStatus status) =>
        $"Nothing to free: {Text(status.InUseBytes)} of {Text(status.SizeBytes)} are in use.";

    public const string DefragmentationHadNoEffect = "The defragmentation had no effect";

    public static string FileIsStillLarge(EtcdStatus status) =>
        $"the file has {Text(status.SizeBytes)}, of which {Text(status.InUseBytes)} are in use";

    public static string FileShrank(EtcdStatus before, EtcdStatus after) =>
        $"The file shrank from {Text(before.SizeBytes)} to {Text(after.SizeBytes)}.";

    public const string DisarmNoSpaceAlarm = "Disarm the NOSPACE alarm (only if it is active), then test a write with a temporary key";

    public const string NoAlarmIsActive = "No alarm is active.";

    public const string AlarmReturned = "The alarm came back";

    public static string DataExceedsQuota(IReadOnlyList<EtcdAlarm> active) =>
        $"active: {string.Join(", ", active.Select(a => a.Name))}. The data in use exceeds the quota. "
        + "Delete what the cluster does not need, or raise the quota.";

    public const string SaveSnapshotOnStayingMaster = "Save a snapshot of etcd on a master that stays";

    public const string DisarmCorruptAlarm =
        "Disarm the CORRUPT alarm (only if the leaving member caused it), because the cluster refuses writes until then";

    public const string MasterHasNoMember = "etcd has no member on this master.";

    public const string CheckForIncompleteRestore = "Check for an incomplete restore";

    public const string RestoreAsOnlyMember =
        "Apply etcd's write-ahead log, restore a new data directory with this master as the only member, "
        + "and keep a copy of the old one";

    public const string MemberIsAlreadyAlone = "Already up to date: etcd is healthy, and this master is its only member.";

    public const string RestoredEtcdDoesNotWork = "etcd was restored but does not work";

    public const string RestoredMemberIsNotAlone = "it is not the only member, or it is unhealthy";

    public const string ApiServerOfRestoredEtcd = "the API server of the master whose etcd was restored";

    public const string KubeletDelaysRestart = "kubelet restarts it up to five minutes after it failed because etcd was down";

    public const string StopLeavingControlPlane =
        "Stop the leaving master's API server, controller manager and scheduler, "
        + "which closes the connections to it (only if the quorum allows the removal)";

    public const string RemoveMemberAfterSnapshot =
        "Save a snapshot of etcd, then remove the member of this master (only if the quorum allows it)";

    public const string RemainingMembersAreHealthy = "the remaining etcd members to be healthy";

    public const string MembersAreElectingLeader = "they are electing a new leader";

    public const string CheckQuota = "Check whether its etcd runs with this quota";

    public static string WriteQuota(string argument) =>
        $"Write {argument} to etcd's manifest, upon which kubelet restarts etcd; if it is the leader, move the leadership first";

    public const string QuotaIsAlreadySet = "Already up to date: etcd runs with this quota.";

    public const string EtcdRunsWithNewQuota = "its etcd to run with the new quota";

    public const string KubeletIsBusy = "kubelet is busy, or does not run";

    public const string CheckProbes = "Check whether kubelet restarts its etcd while an alarm is active";

    public const string RelaxProbes =
        "Let the probes in etcd's manifest ignore alarms, upon which kubelet restarts etcd; if it is the leader, move the leadership first";

    public const string ProbesAreAlreadyRelaxed = "Already up to date: alarms do not restart its etcd.";

    public const string EtcdRunsWithNewProbes = "its etcd to run with the new probes";

    public const string EtcdIsNotRestartedYet = "kubelet has not restarted etcd yet";

    public const string CheckConfiguredQuota = "Check whether kubeadm's ConfigMap has this quota";

    public const string WriteConfiguredQuota = "Write the quota to kubeadm's ConfigMap, for masters that join later";

    private static string Text(long? bytes) => EtcdQuota.Text(bytes ?? 0);
}
