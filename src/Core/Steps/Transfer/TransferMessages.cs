namespace ClusterPanel.Core.Steps;

/// <summary>Texts about the way of a package to hosts.</summary>
internal static class TransferMessages
{
    private static readonly MessageCatalog Texts = new(nameof(TransferMessages));

    public static Message CheckPieces => Texts.Get();

    public static Message ImageNames => Texts.Get();

    public static Message SendPieces(string package, int images, string folder) => Texts.Get([package, images, folder]);

    public static Message SendImages(string package, int images, string folder) => Texts.Get([package, images, folder]);

    public static Message Splitting => Texts.Get();

    public static Message NotSplit => Texts.Get();

    public static Message NotUnpacked => Texts.Get();

    public static Message DeleteStagedFilesTitle => Texts.Get();

    public static Message CheckStagedFiles => Texts.Get();

    public static Message DeleteStagedFiles => Texts.Get();

    public static Message SplitPackageTitle => Texts.Get();

    public static Message FindZstd => Texts.Get();

    public static Message FasterWaysForPackage => Texts.Get();

    public static Message FasterWaysForImages => Texts.Get();
}
