using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Clusters;

internal static class PlacementMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PlacementMessages));

    public static Message Lists => Texts.Get();

    public static Message TooLarge => Texts.Get();

    public static Message QuantityInvalid => Texts.Get();

    public static Message NotListed(string master, string resource, Message why) => Texts.Get([master, resource, why]);

    public static Message TimedOut(double seconds) => Texts.Get([seconds]);
}
