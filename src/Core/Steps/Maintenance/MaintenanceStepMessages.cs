using System.Globalization;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that maintain nodes and their hosts.</summary>
internal static class MaintenanceStepMessages
{
    public const string CheckOtherNodes = "Check whether other nodes are unavailable";

    public static string CordonNode(ClusterMember node) =>
        $"Cordon {node.NodeName}, unless too many other nodes are unavailable, and note that it was schedulable";

    public const string OtherNodesAvailable = "other nodes to be available before this one is maintained";
    public const string OtherNodesUnavailable = "nodes are not Ready or cordoned. Repair, uncordon or skip them";

    public const string SkippedNodes = "the names of nodes that users have skipped";

    public const string OtherMastersHealthy = "a majority of the etcd members to be healthy without this one";

    public static string RunCommand(int minutes) =>
        string.Create(CultureInfo.InvariantCulture, $"Run your command, for at most {minutes} min");

    public const string CheckRestart = "Check whether the host needs a restart, and whether this deployment has restarted it";
    public const string DeploymentId = "the deployment's ID, so that the host restarts once";
    public const string RestartHost = "Restart the host";
    public const string RestartMaster = "Move etcd's leadership to another master, then restart the host";
    public const string RestartState = "The state of its restart";
    public const string RestartReason = "the reason for a restart";
    public const string RestartNotNeeded = "The host needs no restart.";

    public static string Restarting(string state) => $"Restarting the host. Before: {state}.";

    public const string HostRestarted = "The host has restarted.";
    public const string HostBack = "the host to restart";
    public const string HostStartsSlowly = "its firmware checks take long, or it does not start: see its console";
    public const string HostShutsDown = "it still shuts down";

    public const string CheckCordon = "Check whether the node is still cordoned by the maintenance";

    public static string UncordonNode(ClusterMember node) => $"Uncordon {node.NodeName} (only if the maintenance has cordoned it)";

    public const string NodeSchedulable = "the node to be schedulable";
    public const string ApiServerBusy = "the API server is overloaded";
    public const string NodeStaysCordoned = "The node was cordoned before the maintenance, and stays cordoned.";
    public const string StillCordoned = "it is still cordoned";
}
