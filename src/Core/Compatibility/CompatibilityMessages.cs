namespace ClusterPanel.Core.Compatibility;

internal static class CompatibilityMessages
{
    private static readonly MessageCatalog Texts = new(nameof(CompatibilityMessages));

    public static Message CheckEncryption => Texts.Get();

    public static Message EncryptionLost => Texts.Get();

    public static Message CommandSkipped(string key) => Texts.Get([key]);

    public static Message NeedsForwarding => Texts.Get();

    public static Message FindVolumes => Texts.Get();

    public static Message CleaningUnsafe(string path) => Texts.Get([path]);

    public static Message CarryOwnerFiles => Texts.Get();
}
