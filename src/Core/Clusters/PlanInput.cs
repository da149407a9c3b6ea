using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Clusters;

/// <summary>The input from which a plan is computed.</summary>
/// <param name="clusterId">ID of the cluster.</param>
/// <param name="spec">The state of the cluster after the plan.</param>
/// <param name="package">The package to install, or null for plans that install nothing.</param>
public sealed class PlanInput(Guid clusterId, ClusterSpec spec, OfflinePackage? package)
{
    /// <summary>ID of the cluster.</summary>
    public Guid ClusterId => clusterId;

    /// <summary>The state of the cluster after the plan.</summary>
    public ClusterSpec Spec => spec;

    /// <summary>The package to install.</summary>
    /// <exception cref="InvalidOperationException">The plan installs nothing.</exception>
    public OfflinePackage Package => package ?? throw new InvalidOperationException(ClustersMessages.PackageMissing.English);

    /// <summary>A copy of this input for another state of the cluster.</summary>
    public PlanInput With(ClusterSpec other) => new(clusterId, other, package);
}
