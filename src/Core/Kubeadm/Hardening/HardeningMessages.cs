namespace ClusterPanel.Core.Kubeadm;

/// <summary>The texts about hardening.</summary>
internal static class HardeningMessages
{
    private static readonly MessageCatalog Texts = new(nameof(HardeningMessages));

    public static Message NotChosen => Texts.Get();

    public static Message NoShutdown(int minor) => Texts.Get([minor]);

    public static Message NoPodSecurity(int minor) => Texts.Get([minor]);

    public static Message OwnAdmission => Texts.Get();

    public static Message NoAuditLog => Texts.Get();

    public static Message NoEncryption => Texts.Get();

    public static Message NoRoom(string node, int reserved, long free) => Texts.Get([node, reserved, free]);

    public static Message PodsRefused(string pods) => Texts.Get([pods]);

    public static Message ReadPods => Texts.Get();

    public static Message Pods => Texts.Get();

    public static Message HardenTitle => Texts.Get();

    public static Message CheckFiles => Texts.Get();

    public static Message ProtectFiles => Texts.Get();

    public static Message KeyWithoutBackup => Texts.Get();

    public static Message ShutdownNeedsSystemd => Texts.Get();

    public static Message KeepAdmittedTitle => Texts.Get();

    public static Message KeepLabels => Texts.Get();
}
