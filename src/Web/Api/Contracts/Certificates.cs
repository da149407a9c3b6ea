namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A cluster's certificates.</summary>
/// <param name="Certificates">Certificates, by host.</param>
/// <param name="Silent">Hosts that could not be read.</param>
/// <param name="ReadAt">When they were read.</param>
internal sealed record CertificatesAnswer(
    IReadOnlyList<NodeCertificate> Certificates,
    IReadOnlyList<SilentAnswer> Silent,
    DateTimeOffset ReadAt
)
{
    public static CertificatesAnswer Of(Core.Monitoring.ClusterCertificates read) =>
        new(
            [.. read.All.Select(ContractMapping.ToContract)],
            [.. read.Unreachable.Select(s => new SilentAnswer(s.Host.HostName, s.Why.English))],
            read.ReadAt
        );
}

/// <summary>A certificate on a node.</summary>
/// <param name="HostId">ID of the node's host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="File">File with the certificate, such as a kubeconfig, or the component that has it in memory.</param>
/// <param name="InMemory">True if a component created it at its start. Only a restart renews it.</param>
/// <param name="Subject">Subject.</param>
/// <param name="Issuer">Issuer.</param>
/// <param name="Names">DNS names and IP addresses (SANs).</param>
/// <param name="Begins">Start of its validity.</param>
/// <param name="Ends">When it expires.</param>
internal sealed record NodeCertificate(
    Guid HostId,
    string HostName,
    string File,
    bool InMemory,
    string Subject,
    string Issuer,
    IReadOnlyList<string> Names,
    DateTimeOffset Begins,
    DateTimeOffset Ends
)
{
    /// <summary>Name for a request to renew it; null for a CA, which is not renewed.</summary>
    public string? RenewedAs { get; init; }
}
