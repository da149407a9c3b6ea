using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

internal static class MasterWorkloadMessages
{
    private static readonly MessageCatalog Texts = new(nameof(MasterWorkloadMessages));

    public static Message AllowWorkloads => Texts.Get();

    public static Message KeepWorkloadsOff => Texts.Get();

    public static Message MastersTakePods => Texts.Get();

    public static Message MastersTakeNoPods => Texts.Get();

    public static Message MastersGetTraffic(string label) => Texts.Get([label]);

    public static Message MastersGetNoTraffic(string label) => Texts.Get([label]);

    public static Message MastersStayTainted(IReadOnlyList<ClusterMember> masters) => Texts.Get([PlanMessages.Names(masters)]);

    public static Message MastersStayUntainted(IReadOnlyList<ClusterMember> masters) => Texts.Get([PlanMessages.Names(masters)]);

    public static Message NoNodeForPods => Texts.Get();

    public static Message MastersFoundUntainted => Texts.Get();
}
