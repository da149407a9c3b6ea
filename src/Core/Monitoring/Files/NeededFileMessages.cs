namespace ClusterPanel.Core.Monitoring;

internal static class NeededFileMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NeededFileMessages));

    public static Message NoPackage(string version) => Texts.Get([version]);

    public static Message PackageUnusable(Message obstacle) => Texts.Get([obstacle]);

    public static Message ArchivesMissing(IEnumerable<string> images) => Texts.Get([images]);

    public static Message NewestBackupMissing(string file) => Texts.Get([file]);

    public static Message OlderBackupsMissing(int count, string file) => Texts.Get([count, file]);
}
