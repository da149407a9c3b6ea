namespace ClusterPanel.Core.Hosts;

internal static class ImportMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ImportMessages));

    public static Message NoHosts => Texts.Get();

    public static Message LineRefused(int line, Message reason) => Texts.Get([line, reason]);

    public static Message ValueNotPlain => Texts.Get();

    public static Message AddressMissing => Texts.Get();

    public static Message VariableExpected => Texts.Get();

    public static Message MapExpected => Texts.Get();

    public static Message MemberUnknown => Texts.Get();

    public static Message InventoryTooLarge(int hosts, int entries) => Texts.Get([hosts, entries]);

    public static Message CidrInvalid => Texts.Get();

    public static Message SettingAlone => Texts.Get();
}
