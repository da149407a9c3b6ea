namespace ClusterPanel.Core.Changes;

internal static class RequestMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RequestMessages));

    public static Message HostsUnknown(Message hosts) => Texts.Get([hosts]);

    public static Message NotANode(string cluster) => Texts.Get([cluster]);

    public static Message NotAHost(string cluster) => Texts.Get([cluster]);

    public static Message NotAFormerHost(string cluster) => Texts.Get([cluster]);

    public static Message HostInvalid(string name, Message problem) => Texts.Get([name, problem]);

    public static Message HostNotChosenOnce(string name) => Texts.Get([name]);

    public static Message TooManyHosts(int maximumHosts) => Texts.Get([maximumHosts]);

    public static Message AndMore(int count) => Texts.Get([count]);

    public static Message PreflightFailed(IEnumerable<Message> failed, string source) => Texts.Get([failed, source]);

    public static Message WarningsNotAccepted(string source, string other) => Texts.Get([source, other]);
}
