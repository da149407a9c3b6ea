using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The part of a node's reading that tests parts: its own, and those that another node must test.</summary>
internal static class PartProbes
{
    /// <summary>The script. The last view tells who responds.</summary>
    public static string Script(ClusterSpec spec, ClusterMember member, ClusterView? view)
    {
        var asksForCluster = view is null || AsksForCluster(spec, view)?.HostId == member.HostId;
        // The probes of masters ask etcd more often.
        var tests =
            from node in SharedIp.All.SelectMany(ip => ip.NodesIn(spec)).Prepend(member).DistinctBy(m => m.HostId)
            from part in AllParts.On(spec, node)

            where part is not (EtcdPart or DataDiskPart) && (asksForCluster || !part.IsOfCluster)
            where part.Testers(spec, node).FirstOrDefault(m => m == member || Responds(m, view))?.HostId == member.HostId
            select (part, node);
        var script = PartTests.Script(spec, tests);
        return asksForCluster && MissesDnsPods(view) ? $"{script}\n(\n{NetworkPolicies.OfDns}\n) &" : script;
    }

    /// <summary>The one test that also runs on a host without kubelet's files.</summary>
    public static string DataDiskScript(ClusterSpec spec, ClusterMember member) =>
        AllParts.On(spec, member).OfType<DataDiskPart>().FirstOrDefault() is { } part ? PartTests.Script(spec, [(part, member)]) : "";

    private static ClusterMember? AsksForCluster(ClusterSpec spec, ClusterView view) =>
        spec.ControlPlane.FirstOrDefault(m => view.ProbeOf(m)?.IsGood != false);

    private static bool Responds(ClusterMember member, ClusterView? view) =>
        view?.Health?.Unreachable.Any(u => u.Host.HostId == member.HostId) != true;

    // A finding needs a second reading, which can then look for a policy.
    public static bool MissesDnsPods(ClusterView? view) =>
        view?.Health is { } hosts && (hosts.WithoutDns.Count > 0 || hosts.Surroundings.Any(s => s.Pods.Any(p => !p.IsReached)));
}
