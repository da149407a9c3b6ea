namespace ClusterPanel.Core.Networking;

internal static class NetworkingMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NetworkingMessages));

    public static Message NetworkInvalid(string text) => Texts.Get([text]);

    public static Message ClusterDnsDown => Texts.Get();
}
