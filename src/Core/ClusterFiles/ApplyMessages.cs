namespace ClusterPanel.Core.ClusterFiles;

/// <summary>What the panel says while it compares and applies cluster files.</summary>
internal static class ApplyMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ApplyMessages));

    public static Message RemovePoweredOff => Texts.Get();

    public static Message ScheduleBackups => Texts.Get();

    public static Message NotPruned(IEnumerable<string> hosts) => Texts.Get([hosts]);

    public static Message JoinIncomplete(Message deployment, IEnumerable<string> hosts) => Texts.Get([deployment, hosts]);

    public static Message HostsNotReady(IEnumerable<string> hosts) => Texts.Get([hosts]);

    public static Message PackagesNotBuilt(IEnumerable<string> versions) => Texts.Get([versions]);

    public static Message NothingToDo(string cluster) => Texts.Get([cluster]);

    public static Message CheckFailed(Message check, IEnumerable<Message> where, IEnumerable<Message> measured, Message? fix) =>
        Texts.Get([check, where, measured, fix]);

    public static Message RefusedForNow(Message change, Message reason) => Texts.Get([change, reason]);

    public static Message KeepsEdits(Message change) => Texts.Get([change]);

    public static Message Outdated => Texts.Get();

    public static Message AlreadyApplying(string cluster, string user) => Texts.Get([cluster, user]);

    public static Message RiskOpen(string name, Message what) => Texts.Get([name, what]);

    public static Message WarningOpen(Message warning) => Texts.Get([warning]);

    public static Message DifferenceChanged => Texts.Get();

    public static Message SettingsExceeded => Texts.Get();

    public static Message OtherDeploymentOpen(Message deployment) => Texts.Get([deployment]);

    public static Message NeedsApproval(Message change, Message reason) => Texts.Get([change, reason]);

    public static Message DeploymentStopped(Message change) => Texts.Get([change]);

    public static Message Superseded(Message change) => Texts.Get([change]);

    public static Message Replaced => Texts.Get();

    public static Message CanceledBy(string user) => Texts.Get([user]);

    public static Message Missing => Texts.Get();

    public static Message Audited(string cluster) => Texts.Get([cluster]);

    public static Message Awaits(string cluster) => Texts.Get([cluster]);

    public static Message ChangeIncomplete(Message deployment) => Texts.Get([deployment]);

    public static Message SettingsAgain => Texts.Get();

    public static Message HostsSkipped(Message change) => Texts.Get([change]);

    public static Message ClusterGone => Texts.Get();

    public static Message Replaces(string user, IEnumerable<Message> changes) => Texts.Get([user, changes]);

    public static Message WorkersNotListed(IEnumerable<string> hosts) => Texts.Get([hosts]);
}
