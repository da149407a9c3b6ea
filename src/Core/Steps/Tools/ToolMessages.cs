using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

internal static class ToolMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ToolMessages));

    public static Message Title => Texts.Get();

    public static Message Check(IReadOnlyList<string> tools) => Texts.Get([tools]);

    public static Message Install => Texts.Get();

    public static Message Input => Texts.Get();

    public static Message FromPanel(IReadOnlyList<string> tools) => Texts.Get([tools]);

    public static Message ToolsNotBuilt(string architecture) => Texts.Get([architecture]);

    public static Message BalancerNotBuilt(string architecture) => Texts.Get([architecture]);

    /// <summary>The advice for a host that lacks one of the tools, and how the panel would bring them if it could.</summary>
    public static Message OrBuildTools(Message advice, HostFacts facts) =>
        BundledPrograms.Tools.IsUnbuiltFor(facts) ? Message.Join(" ", advice, ToolsNotBuilt(facts.Architecture)) : advice;

    public static Message IpvsadmFromPanel => Texts.Get();

    public static Message OnlyWithTakeOver(IEnumerable<string> nodes, string tool) => Texts.Get([nodes, tool]);
}
