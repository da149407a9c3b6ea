namespace ClusterPanel.Core.Steps;

internal static class ToolMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ToolMessages));

    public static Message Title => Texts.Get();

    public static Message Check(IReadOnlyList<string> tools) => Texts.Get([tools]);

    public static Message Install => Texts.Get();

    public static Message Input => Texts.Get();

    public static Message FromPanel(IReadOnlyList<string> tools) => Texts.Get([tools]);

    public static Message IpvsadmFromPanel => Texts.Get();

    public static Message OnlyWithTakeOver(IEnumerable<string> nodes, string tool) => Texts.Get([nodes, tool]);
}
