using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>The fix that removes a Kubernetes which this panel does not manage.</summary>
internal static class EarlierKubernetes
{
    /// <summary>True if the host has its files, or the mark of a panel.</summary>
    public static bool IsOn(HostFacts facts) => facts.Owner is not null || facts.Leftovers.Count > 0;

    /// <summary>True if the host is part of the cluster, also under another entry of the inventory.</summary>
    public static bool IsPartOf(Cluster cluster, Host host) =>
        cluster.Spec.Holds(host.Id)
        || (
            host.Facts is { Owner: { } owner } facts
            && owner.Split(' ').Contains(cluster.Id.ToString())
            && cluster
                .Spec.Members.Concat(cluster.Spec.NotCleaned)
                .Any(m =>
                    m.NodeName == ClusterMember.NodeNameOf(facts) || ClusterMember.AddressesOf(facts).Any(a => a.Address == m.Address)
                )
        );

    public static HostFix Removal(HostFacts facts)
    {
        var node = HostRestore.Functions + "\n" + HostRestore.RemoveNode(NodeRole.ControlPlane);
        var script = ShellScript.Text(
            "remove-kubernetes",
            ("CONTROL_PLANE_RUNS", FixRefusal.ControlPlaneRuns),
            ("NODE_RUNS", FixRefusal.NodeRuns),
            ("REMOVE", facts.Owner is null ? node + "\n" + ShellScript.Text("remove-other-node") : WithRestore(node))
        );
        Message[] effects = [FixMessages.RemovesKubernetes, FixMessages.KeepsVolumes];
        return new(script, "")
        {
            Input = FixInput.HostName,
            Effects = facts.Owner is null ? effects : [.. effects, FixMessages.RestoresHost],
        };
    }

    // Otherwise the next cluster would record the load balancer, the runtime and the lines in /etc/hosts as the host's own.
    private static string WithRestore(string removeNode) =>
        string.Join(
            '\n',
            HostRestore.StartRuntimes("none"),
            removeNode,
            ShellScript.Text(
                "remove-panel-node",
                ("LEAVE_RUNTIMES", HostRestore.LeaveRuntimes),
                ("UNDO", HostRestore.Undo(ClusterNetwork.FunctionsOfUnknownCluster))
            )
        );
}
