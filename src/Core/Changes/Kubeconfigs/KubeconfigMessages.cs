namespace ClusterPanel.Core.Changes;

/// <summary>What the panel says about personal kubeconfigs.</summary>
internal static class KubeconfigMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeconfigMessages));

    public static Message RoleIn(string role, IEnumerable<string> names) => Texts.Get([role, names]);

    public static Message AuditedNamespace(string name, string cluster) => Texts.Get([name, cluster]);

    public static Message AuditedGrant(string account, string cluster) => Texts.Get([account, cluster]);

    public static Message Granting => Texts.Get();

    public static Message GrantMissing(string name) => Texts.Get([name]);

    public static Message AccountUnknown(string name) => Texts.Get([name]);

    public static Message BeyondGrant(string role, IEnumerable<string> names) => Texts.Get([role, names]);

    public static Message BaselineMissing(IEnumerable<string> names) => Texts.Get([names]);

    public static Message BaselineNeeded(IEnumerable<string> names) => Texts.Get([names]);

    public static Message BaselineHasNoEffect(string name) => Texts.Get([name]);

    public static Message NamespaceUnsafe(string name, string objections) => Texts.Get([name, objections]);

    public static Message NoPodSecurity(int minor) => Texts.Get([minor]);

    public static Message NamespaceExempt(string name) => Texts.Get([name]);

    public static Message NamespacesUnread(Message why) => Texts.Get([why]);

    public static Message NamespaceUnknown(string name) => Texts.Get([name]);

    public static Message NamespaceInvalid(string name) => Texts.Get([name]);

    public static Message NamespacesMissing(int max) => Texts.Get([max]);

    public static Message RoleNotForNamespaces => Texts.Get();

    public static Message MastersKeepOldFile(IEnumerable<string> masters) => Texts.Get([masters]);

    public static Message KubeadmJoinsFail => Texts.Get();

    public static Message RevocationDoesNotEnd => Texts.Get();

    public static Message RevocationEnds => Texts.Get();

    public static Message NoMasterIsReady => Texts.Get();

    public static Message Irrevocable => Texts.Get();

    public static Message DaysInvalid(int max) => Texts.Get([max]);

    public static Message Simulated => Texts.Get();

    public static Message AuthorityExpired => Texts.Get();

    public static Message Missing => Texts.Get();

    public static Message NotIssued(Message why) => Texts.Get([why]);

    public static Message ReadAuthority => Texts.Get();

    public static Message OtherAuthority => Texts.Get();

    public static Message Audited(string subject, string cluster) => Texts.Get([subject, cluster]);

    public static Message AuditedRights(Message role, DateTimeOffset until) => Texts.Get([role, until]);
}
