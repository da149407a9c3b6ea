namespace ClusterPanel.Core.Monitoring;

internal static class VolumeMessages
{
    private static readonly MessageCatalog Texts = new(nameof(VolumeMessages));

    public static Message UsedSpace => Texts.Get();

    public static Message Claim(NodeVolume volume) =>
        volume.Path is { } path ? Texts.Get([volume.Claim, path]) : Texts.Variant("OfDriver", [volume.Claim, volume.Name]);

    public static Message NodeHasLeft(string node, Message claims) => Texts.Get([node, claims]);

    public static Message PodsWait(Message pods) => Texts.Get([pods]);
}
