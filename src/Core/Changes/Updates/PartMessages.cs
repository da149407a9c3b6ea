namespace ClusterPanel.Core.Changes;

/// <summary>The texts about the versions of a cluster's parts.</summary>
internal static class PartMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PartMessages));

    public static Message Read => Texts.Get();

    public static Message Answer => Texts.Get();

    public static Message Changes(string part, IEnumerable<string> old, string offered) => Texts.Get([part, old, offered]);

    public static Message NodesCompare(string part) => Texts.Get([part]);

    public static Message NewerStays(string part, string offered) => Texts.Get([part, offered]);

    public static Message OwnStays(string part, IEnumerable<string> nodes) => Texts.Get([part, nodes]);

    public static Message NetworkStays(string network, string offered) => Texts.Get([network, offered]);

    public static Message NothingToUpdate(string package) => Texts.Get([package]);

    public static Message MastersRestart => Texts.Get();

    public static Message PartsStay => Texts.Get();

    public static Message ChangeToContainerd => Texts.Get();

    public static Message PackageIsNewer => Texts.Get();

    public static Message PackageIsOlder => Texts.Get();

    public static Message OnlyReported => Texts.Get();

    public static Message NotRunning => Texts.Get();

    public static Message ComparedOnNodes => Texts.Get();

    public static Message NotComparable => Texts.Get();

    public static Message SameAsPackage => Texts.Get();

    public static Message NoNewerKnown => Texts.Get();

    public static Message NeedsNewerPackage(string newest) => Texts.Get([newest]);

    public static Message OldWithoutBuild(int minor) => Texts.Get([minor]);
}
