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
    public const string Key = "connections";

    /// <summary>The wait for <see cref="Command"/>.</summary>
    public static Wait ToEnd(TimeSpan limit) => new(HostStepMessages.ConnectionsToClose, limit, HostStepMessages.ConnectionsStayOpen);

    /// <summary>
    /// A script that gives pods the master's own address and closes these connections, so that their programs look up the name again.
    /// kubelet could be restarted instead, but needs half a minute and more to replace pods that it finds then.
    /// </summary>
    public static string Close(ClusterSpec spec, ClusterMember target)
    {
        var others = spec.ControlPlane.Where(m => m.HostId != target.HostId).Select(m => $"dst {m.Address}:{spec.ApiServerPort}");
        return $$"""
            changed=$(
            {{HostsFile.InPods(target.Address, spec.ApiServerName)}}
            )
            # Programs can use the old address for five seconds after their hosts file has changed, and connect again within two.
            age=$(($(date +%s) - $(stat -L -c %Y /etc/hosts)))
            if [ "$changed" ] || [ "$age" -lt 0 ]; then age=0; fi
            [ "$age" -ge 6 ] || sleep $((6 - age))
            ss -K -tn state established '( {{string.Join(" or ", others)}} )' > /dev/null 2>&1 || :
            sleep 2
            """;
    }

    /// <summary>The check, for plans.</summary>
    public static PlannedCommand Command(ClusterSpec spec, ClusterMember target)
    {
        var addresses = spec.ControlPlane.Where(m => m.HostId != target.HostId).Select(m => m.Address.Replace(".", "\\."));
        var others = string.Join('|', addresses.DefaultIfEmpty("none"));
        var (name, port) = (spec.ApiServerName.Replace(".", "\\."), spec.ApiServerPort);
        return PlannedCommand.Read(
            Key,
            HostStepMessages.CheckConnections,
            $$"""
            all=$(ss -tnp state established) || exit 1
            others=$(echo "$all" | awk '$4 ~ /^\[?(::ffff:)?({{others}})\]?:{{port}}$/ { print $4, $5 }' | sort | uniq -c | tr '\n' ';')
            [ -z "$others" ] || { echo "still connected: $others"; exit 1; }
            pods=$(grep -lE '^({{others}})[[:space:]]+{{name}}$' /var/lib/kubelet/pods/*/etc-hosts 2>/dev/null | wc -l)
            [ "$pods" = 0 ] || { echo "the hosts files of $pods pods name another master"; exit 1; }
            """
        );
    }
}
