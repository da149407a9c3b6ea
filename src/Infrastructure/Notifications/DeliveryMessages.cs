using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Notifications;

internal static class DeliveryMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DeliveryMessages));

    public static Message AddressLocal(string server) => Texts.Get([server]);

    public static Message Silent(string server, double seconds) => Texts.Get([server, seconds]);

    public static Message Unreachable(string server, string cause) => Texts.Get([server, cause]);

    public static Message TlsFailed(string server, string cause) => Texts.Get([server, cause]);

    public static Message Redirected(string server) => Texts.Get([server]);

    public static Message Refused(string server, string answer) => Texts.Get([server, answer]);

    public static Message UserRefused(string server, string answer) => Texts.Get([server, answer]);

    public static Message RecipientsRefused(string server, IEnumerable<string> addresses) => Texts.Get([server, addresses]);
}
