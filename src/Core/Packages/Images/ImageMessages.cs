namespace ClusterPanel.Core.Packages;

internal static class ImageMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ImageMessages));

    public static Message Audited(string file) => Texts.Get([file]);

    public static Message NoneChosen => Texts.Get();

    public static Message NotUploaded(string name) => Texts.Get([name]);

    public static Message NotInCluster(string name) => Texts.Get([name]);

    public static Message OtherArchitecture(string name, string found, string needed) => Texts.Get([name, found, needed]);

    public static Message OfSystem(string name) => Texts.Get([name]);

    public static Message Replaces(IEnumerable<string> names) => Texts.Get([names]);

    public static Message Removes(IEnumerable<string> names) => Texts.Get([names]);

    public static Message NotRestored(IEnumerable<string> names) => Texts.Get([names]);

    public static Message LoadTitle => Texts.Get();

    public static Message Compare => Texts.Get();

    public static Message Send(IEnumerable<string> names) => Texts.Get([names]);

    public static Message Import => Texts.Get();

    public static Message ArchiveMissing(IEnumerable<string> names) => Texts.Get([names]);

    public static Message NotImported(IEnumerable<string> names) => Texts.Get([names]);

    public static Message NotPinned => Texts.Get();
}
