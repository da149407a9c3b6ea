namespace ClusterPanel.Core;

internal static class YamlMessages
{
    private static readonly MessageCatalog Texts = new(nameof(YamlMessages));

    public static Message TooLong(int maximum) => Texts.Get([maximum]);

    public static Message TooDeep(int maximum) => Texts.Get([maximum]);

    public static Message AliasesTooLarge(int maximum) => Texts.Get([maximum]);

    public static Message AnchorMissing => Texts.Get();

    public static Message Invalid => Texts.Get();

    public static Message Tab => Texts.Get();

    public static Message Fence(int line) => Texts.Get([line]);

    public static Message Character(int line, string code) => Texts.Get([line, code]);

    public static Message KeyNotText => Texts.Get();

    public static Message KeyRepeated(int line) => Texts.Get([line]);

    public static Message MergeNotMap => Texts.Get();
}
