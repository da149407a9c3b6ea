using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Checks whether clients on a master still use another master's API server. Clients that started during the join keep the address that the
/// join used, because pods with <c>hostNetwork</c> copy the hosts file when they start. They would lose their API server when that master
/// leaves the cluster. The check reads the open connections and the hosts files of those pods.
/// </summary>
internal static class OtherMasters
{
    public static readonly ReadCommand Check = new("connections");

    /// <summary>The wait for <see cref="Plan"/>.</summary>
    public static Wait ToEnd(TimeSpan limit) => new(HostStepMessages.ConnectionsToClose, limit, HostStepMessages.ConnectionsStayOpen);

    /// <summary>
    /// A script that gives pods the master's own address and closes these connections, so that their programs look up the name again.
    /// kubelet could be restarted instead, but needs half a minute and more to replace pods that it finds then.
    /// </summary>
    public static string Close(ClusterSpec spec, ClusterMember target)
    {
        var others = spec.ControlPlane.Where(m => m.HostId != target.HostId).Select(m => $"dst {m.Address}:{spec.ApiServerPort}");
        return ShellScript.Text(
            "close-connections",
            ("CHANGE_PODS", HostsFile.InPods(target.Address, spec.ApiServerName)),
            ("OTHERS", string.Join(" or ", others))
        );
    }

    /// <summary>The check, for plans.</summary>
    public static PlannedCommand Plan(ClusterSpec spec, ClusterMember target)
    {
        var addresses = spec.ControlPlane.Where(m => m.HostId != target.HostId).Select(m => m.Address.Replace(".", "\\."));
        var others = string.Join('|', addresses.DefaultIfEmpty("none"));
        var (name, port) = (spec.ApiServerName.Replace(".", "\\."), spec.ApiServerPort);
        return Check.Plan(
            HostStepMessages.CheckConnections,
            ShellScript.Text("no-other-masters", ("OTHERS", others), ("PORT", port), ("NAME", name))
        );
    }
}
