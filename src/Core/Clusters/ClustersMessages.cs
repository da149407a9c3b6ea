namespace ClusterPanel.Core.Clusters;

internal static class ClustersMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ClustersMessages));

    public static Message PackageMissing => Texts.Get();

    public static Message CreationIncomplete(string cluster) => Texts.Get([cluster]);

    public static Message ResetIncomplete(string cluster) => Texts.Get([cluster]);

    public static Message ClusterReset(string cluster) => Texts.Get([cluster]);

    public static Message ClusterAdopted(string cluster) => Texts.Get([cluster]);
}
