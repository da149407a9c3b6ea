namespace ClusterPanel.Core.Monitoring;

internal static class WatchMessages
{
    private static readonly MessageCatalog Texts = new(nameof(WatchMessages));

    public static Message ProbeMaster => Texts.Get();

    public static Message HostSilent(string host) => Texts.Get([host]);
}
