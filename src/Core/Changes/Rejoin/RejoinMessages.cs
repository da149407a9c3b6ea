namespace ClusterPanel.Core.Changes;

internal static class RejoinMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RejoinMessages));

    public static Message ReadHost => Texts.Get();

    public static Message CannotJoin(string node, Message why) => Texts.Get([node, why]);

    public static Message MayNotJoin(string node, Message why) => Texts.Get([node, why]);

    public static Message NotChecked(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message DiskNotMounted(string node, string directory) => Texts.Get([node, directory]);

    public static Message DiskTooSmall(string path, long neededMiB) => Texts.Get([path, neededMiB]);
}
