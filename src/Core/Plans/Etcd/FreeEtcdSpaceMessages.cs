using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

internal static class FreeEtcdSpaceMessages
{
    private static readonly MessageCatalog Texts = new(nameof(FreeEtcdSpaceMessages));

    public static Message Title(IReadOnlyList<ClusterMember> masters, ClusterSpec spec) =>
        Texts.Get([PlanMessages.Names(masters), spec.Name]);

    public static Message QuorumLost(Message reason) => Texts.Get([reason]);

    public static Message DataDiffers => Texts.Get();
    public static Message MembersUnknown => Texts.Get();

    public static Message MembersSkipped(IReadOnlyList<ClusterMember> masters) => Texts.Get([PlanMessages.Names(masters)]);
}
