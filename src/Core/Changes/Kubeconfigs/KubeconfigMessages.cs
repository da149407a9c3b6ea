namespace ClusterPanel.Core.Changes;

/// <summary>What the panel says about personal kubeconfigs.</summary>
internal static class KubeconfigMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeconfigMessages));

    public static Message DaysInvalid(int max) => Texts.Get([max]);

    public static Message Simulated => Texts.Get();

    public static Message AuthorityExpired => Texts.Get();

    public static Message Missing => Texts.Get();

    public static Message NotIssued(Message why) => Texts.Get([why]);

    public static Message ReadAuthority => Texts.Get();

    public static Message OtherAuthority => Texts.Get();

    public static Message Audited(string subject, string cluster) => Texts.Get([subject, cluster]);

    public static Message AuditedRights(string role, DateTimeOffset until) => Texts.Get([role, until]);
}
