using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

internal static class OwnerFilesMessages
{
    private static readonly MessageCatalog Texts = new(nameof(OwnerFilesMessages));

    public static Message ListOwnerFiles => Texts.Get();

    public static Message OwnerFilesDeleted(IEnumerable<ClusterMember> hosts, Message files) =>
        Texts.Get([hosts.Select(h => h.HostName), files]);

    public static Message OwnerFilesRestored(IEnumerable<ClusterMember> hosts, Message files) =>
        Texts.Get([hosts.Select(h => h.HostName), files]);

    public static Message OwnerFilesUnknown(IEnumerable<ClusterMember> hosts) => Texts.Get([hosts.Select(h => h.HostName)]);

    public static Message MoreOwnerFiles(string named, int more) => Texts.Get([named, more]);
}
