using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Completes a cluster's configuration for commands of kubeadm that concern one master.</summary>
internal static class MasterConfiguration
{
    /// <summary>The arguments of a script that includes <c>for-master-function.sh</c>.</summary>
    public static (string Name, object Value)[] Arguments(ClusterSpec spec, ClusterMember master) =>
        [
            ("NODE", master.NodeName),
            ("ADDRESS", master.Address),
            ("PORT", spec.ApiServerPort),
            ("SOCKET", ContainerRuntimes.Of(spec).Socket(spec.Version)),
        ];
}
