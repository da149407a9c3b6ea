using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

internal static class EtcdStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(EtcdStepMessages));

    public static Message ReadMembers => Texts.Get();
    public static Message ReadAlarms => Texts.Get();
    public static Message MembersHaveDifferentData => Texts.Get();
    public static Message ReplaceMasterFirst => Texts.Get();
    public static Message MemberId => Texts.Get();
    public static Message MembersAreUnreadable => Texts.Get();
    public static Message MemberList => Texts.Get();
    public static Message MemberIsNotRemovable => Texts.Get();
    public static Message MemberIsHealthy => Texts.Get();
    public static Message MemberIsCopyingData => Texts.Get();
    public static Message EtcdIsUnresponsive => Texts.Get();
    public static Message OtherMembersAreHealthy => Texts.Get();
    public static Message MasterIsDown => Texts.Get();
    public static Message CompactAfterSnapshot => Texts.Get();
    public static Message MajorityIsHealthy => Texts.Get();
    public static Message ReadDatabaseSize => Texts.Get();
    public static Message DefragmentMember => Texts.Get();
    public static Message MemberAndMajorityAreHealthy => Texts.Get();
    public static Message StatusIsUnreadable => Texts.Get();

    public static Message NothingToFree(EtcdStatus status) => Texts.Get([Text(status.InUseBytes), Text(status.SizeBytes)]);

    public static Message DefragmentationHadNoEffect => Texts.Get();

    public static Message FileIsStillLarge(EtcdStatus status) => Texts.Get([Text(status.SizeBytes), Text(status.InUseBytes)]);

    public static Message FileShrank(EtcdStatus before, EtcdStatus after) => Texts.Get([Text(before.SizeBytes), Text(after.SizeBytes)]);

    public static Message DisarmNoSpaceAlarm => Texts.Get();
    public static Message NoAlarmIsActive => Texts.Get();
    public static Message AlarmReturned => Texts.Get();

    public static Message DataExceedsQuota(IReadOnlyList<EtcdAlarm> active) => Texts.Get([active.Select(a => a.Name)]);

    public static Message SaveSnapshotOnStayingMaster => Texts.Get();
    public static Message DisarmCorruptAlarm => Texts.Get();
    public static Message MasterHasNoMember => Texts.Get();
    public static Message CheckForIncompleteRestore => Texts.Get();
    public static Message RestoreAsOnlyMember => Texts.Get();
    public static Message MemberIsAlreadyAlone => Texts.Get();
    public static Message RestoredEtcdDoesNotWork => Texts.Get();
    public static Message RestoredMemberIsNotAlone => Texts.Get();
    public static Message ApiServerOfRestoredEtcd => Texts.Get();
    public static Message KubeletDelaysRestart => Texts.Get();
    public static Message StopLeavingControlPlane => Texts.Get();
    public static Message RemoveMemberAfterSnapshot => Texts.Get();
    public static Message RemainingMembersAreHealthy => Texts.Get();
    public static Message MembersAreElectingLeader => Texts.Get();
    public static Message CheckQuota => Texts.Get();

    public static Message WriteQuota(string argument) => Texts.Get([argument]);

    public static Message QuotaIsAlreadySet => Texts.Get();
    public static Message EtcdRunsWithNewQuota => Texts.Get();
    public static Message KubeletIsBusy => Texts.Get();
    public static Message CheckProbes => Texts.Get();
    public static Message RelaxProbes => Texts.Get();
    public static Message ProbesAreAlreadyRelaxed => Texts.Get();
    public static Message EtcdRunsWithNewProbes => Texts.Get();
    public static Message EtcdIsNotRestartedYet => Texts.Get();
    public static Message CheckConfiguredQuota => Texts.Get();
    public static Message WriteConfiguredQuota => Texts.Get();

    private static Message Text(long? bytes) => EtcdQuota.Text(bytes ?? 0);

    public static Message CompactEtcdTitle => Texts.Get();
    public static Message DefragmentEtcdTitle => Texts.Get();
    public static Message DisarmEtcdTitle => Texts.Get();
    public static Message RelaxEtcdProbesTitle => Texts.Get();
    public static Message ReleaseExpiredLeasesTitle => Texts.Get();
    public static Message RemoveEtcdMemberTitle => Texts.Get();
    public static Message RestoreEtcdTitle => Texts.Get();
    public static Message SetEtcdQuotaTitle => Texts.Get();
    public static Message SnapshotEtcdTitle => Texts.Get();
    public static Message UpdateEtcdQuotaConfigurationTitle => Texts.Get();
}
