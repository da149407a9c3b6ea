namespace ClusterPanel.Core.Steps;

internal static class DataDirectoryMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DataDirectoryMessages));

    public static Message Title => Texts.Get();

    public static Message Invalid => Texts.Get();

    public static Message Examine(string directory) => Texts.Get([directory]);

    public static Message CheckMounts => Texts.Get();

    public static Message Mount(string directory, IEnumerable<string> folders) => Texts.Get([directory, ListMessages.And(folders)]);

    public static Message Unusable => Texts.Get();

    public static Message Missing(string directory) => Texts.Get([directory]);

    public static Message Unfit(string directory, string what) => Texts.Get([directory, what]);

    public static Message HasContent(string folder) => Texts.Get([folder]);

    public static Message RuntimeInstalled(string program) => Texts.Get([program]);

    public static Message OnRootDisk(string directory) => Texts.Get([directory]);

    public static Message NotAtBoot(string mount) => Texts.Get([mount]);

    public static Message NotMounted(string directory) => Texts.Get([directory]);

    public static Message FoldersNotMounted(string directory) => Texts.Get([directory]);
}
