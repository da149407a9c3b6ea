using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Who may do what in a running cluster. Every method throws a <see cref="Hosts.HostException"/> if no master responds.</summary>
public interface IClusterRights
{
    /// <summary>Creates the bindings of a personal kubeconfig.</summary>
    Task BindAsync(Cluster cluster, PersonalKubeconfig kubeconfig, CancellationToken cancellationToken);

    /// <summary>Deletes every binding whose only subjects are these kubeconfigs, and takes them out of all others.</summary>
    Task UnbindAsync(Cluster cluster, IReadOnlyList<PersonalKubeconfig> kubeconfigs, CancellationToken cancellationToken);

    /// <summary>Asks the API server how safe a namespace is, without changing it. Null if it does not exist.</summary>
    Task<NamespaceSecurity?> InspectAsync(Cluster cluster, string space, CancellationToken cancellationToken);

    /// <summary>Lets a namespace enforce Pod Security's level baseline, and waits a few seconds for that to take effect.</summary>
    Task EnforceBaselineAsync(Cluster cluster, string space, CancellationToken cancellationToken);
}

/// <summary>What Pod Security does in a namespace.</summary>
/// <param name="RefusesPrivileged">True if it has refused a privileged pod in a dry run.</param>
/// <param name="IsLabeledPrivileged">True if the owner has given the namespace the level privileged.</param>
/// <param name="Objections">What the API server says against the level baseline: an exemption, or the pods that violate it.</param>
public sealed record NamespaceSecurity(bool RefusesPrivileged, bool IsLabeledPrivileged, IReadOnlyList<string> Objections);
