namespace ClusterPanel.Core.Hosts;

/// <summary>Programs that nodes need and minimal installations lack. The panel brings Debian's builds of them.</summary>
internal static class HostTools
{
    public static IReadOnlyList<string> All { get; } = ["conntrack", "curl", "iptables", "ipvsadm", "nft", "tar"];

    /// <summary>Empty if the panel was built without them for the host's processor.</summary>
    public static IReadOnlyList<string> OfPanelFor(HostFacts facts) => BundledPrograms.Tools.IsInPanelFor(facts) ? All : [];

    /// <summary>The facts of a host once it has the programs that this panel brings for it.</summary>
    public static HostFacts WithToolsOfPanel(this HostFacts facts) => facts.With(OfPanelFor(facts));

    /// <summary>The facts of a host once it has these programs. Without nft, nobody can tell that its kernel lacks nftables.</summary>
    public static HostFacts With(this HostFacts facts, IReadOnlyList<string> tools) =>
        facts with
        {
            Commands = [.. facts.Commands.Union(tools)],
            HasNftables = facts.HasNftables || tools.Except(facts.Commands).Contains("nft"),
        };
}
