using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that maintain nodes and their hosts.</summary>
internal static class MaintenanceStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(MaintenanceStepMessages));

    public static Message CheckOtherNodes => Texts.Get();

    public static Message CordonNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message OtherNodesAvailable => Texts.Get();
    public static Message OtherNodesUnavailable => Texts.Get();
    public static Message SkippedNodes => Texts.Get();
    public static Message OtherMastersHealthy => Texts.Get();

    public static Message RunCommand(int minutes) => Texts.Get([minutes]);

    public static Message CheckRestart => Texts.Get();
    public static Message DeploymentId => Texts.Get();
    public static Message RestartHost => Texts.Get();
    public static Message RestartMaster => Texts.Get();
    public static Message RestartReason => Texts.Get();
    public static Message RestartNotNeeded => Texts.Get();

    public static Message Restarting(string state) => Texts.Get([state]);

    public static Message HostRestarted => Texts.Get();
    public static Message HostBack => Texts.Get();
    public static Message HostStartsSlowly => Texts.Get();
    public static Message HostShutsDown => Texts.Get();
    public static Message CheckCordon => Texts.Get();

    public static Message UncordonNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message NodeSchedulable => Texts.Get();
    public static Message ApiServerBusy => Texts.Get();
    public static Message NodeStaysCordoned => Texts.Get();
    public static Message StillCordoned => Texts.Get();
    public static Message DrainNodeTitle => Texts.Get();
    public static Message EnterMaintenanceTitle => Texts.Get();
    public static Message RestartHostTitle => Texts.Get();
    public static Message RunCommandTitle => Texts.Get();
    public static Message SetNodeLabelsTitle => Texts.Get();
    public static Message UncordonNodeTitle => Texts.Get();
}
