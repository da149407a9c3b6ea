namespace ClusterPanel.Core.Changes;

/// <summary>Renews certificates of nodes and restarts the components that use them, on one master at a time.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Certificates">Names from <see cref="Pki.RenewableCertificate.Names"/>. Empty for all.</param>
/// <param name="HostIds">IDs of the nodes' hosts. Empty for all.</param>
public sealed record RenewCertificates(Guid ClusterId, IReadOnlyCollection<string> Certificates, IReadOnlyCollection<Guid> HostIds)
    : ClusterChange(ClusterId)
{
    /// <summary>True to first give the CAs the cluster's validity. The change then renews all certificates of all nodes.</summary>
    public bool ExtendCas { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new RenewCertificatesPlanner(services);
}
