namespace ClusterPanel.Core.Steps;

internal static class DnsMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DnsMessages));

    public static Message SpreadTitle => Texts.Get();

    public static Message ReadPlacement => Texts.Get();

    public static Message Prepare(int seconds) => Texts.Get([seconds]);

    public static Message Move => Texts.Get();

    public static Message Pods => Texts.Get();

    public static Message PodsStarting => Texts.Get();

    public static Message RollingOut => Texts.Get();

    public static Message Absent => Texts.Get();

    public static Message Confined => Texts.Get();

    public static Message Single => Texts.Get();

    public static Message Spread => Texts.Get();

    public static Message StaysOn(string node) => Texts.Get([node]);

    public static Message NotManaged(string cluster) => Texts.Get([cluster]);
}
