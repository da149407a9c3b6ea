using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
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
        var script = ShellScript.Text(
            "remove-kubernetes",
            ("CONTROL_PLANE_RUNS", FixRefusal.ControlPlaneRuns),
            ("NODE_RUNS", FixRefusal.NodeRuns)
        );
        var fix = new HostFix(script, "")
        {
            Input = FixInput.HostName,
            Effects = [FixMessages.RemovesKubernetes, FixMessages.KeepsVolumes],
        };
        return facts.Owner is null
            ? fix
            : fix with
            {
                Script = $"{script}\n{Restore(facts)}",
                Effects = [.. fix.Effects, FixMessages.RestoresHost],
            };
    }

    // Otherwise the next cluster would record the load balancer, the runtime and the lines in /etc/hosts as the host's own.
    private static string Restore(HostFacts facts)
    {
        var runtime = ContainerRuntimes.Of(facts.Commands.Contains("dockerd") ? RuntimeKind.Docker : RuntimeKind.Containerd);
        return ShellScript.Text(
            "remove-panel-node",
            ("MARK", runtime.Mark()),
            ("STOP", runtime.Stop),
            ("UNDO", HostRestore.UndoUnknownCluster(runtime))
        );
    }
}
