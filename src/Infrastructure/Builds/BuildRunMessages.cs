using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Builds;

internal static class BuildRunMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BuildRunMessages));

    public static Message TooManyBuilds(int maxWaiting) => Texts.Get([maxWaiting]);

    public static Message FolderNotWritable(string root) => Texts.Get([root]);

    public static Message BasePackageChanged => Texts.Get();

    public static Message DiskFailed(string reason) => Texts.Get([reason]);

    public static Message InternalError => Texts.Get();
    public static Message PodNetworkUnknown => Texts.Get();
    public static Message AddOnUnknown => Texts.Get();

    public static Message AddOnNameInvalid(string name) => Texts.Get([name]);

    public static Message MirrorRules => Texts.Get();
    public static Message ProxyExceptions => Texts.Get();
    public static Message Logins => Texts.Get();

    public static Message MirrorFolderMissing(string folder) => Texts.Get([folder]);

    public static Message PrivateKeyAmongCertificates => Texts.Get();
    public static Message ProxyInvalid => Texts.Get();

    public static Message EntriesInvalid(int maxEntries, Message what) => Texts.Get([maxEntries, what]);

    public static Message VersionsUnavailable(Message reason) => Texts.Get([reason]);

    public static Message BasisKeepsAddOns => Texts.Get();
}
