using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The certificates of a cluster at a point in time.</summary>
/// <param name="All">The certificates, grouped by host.</param>
/// <param name="Unreachable">Members that did not respond, with the reason.</param>
/// <param name="ReadAt">When the certificates were read.</param>
public sealed record ClusterCertificates(
    IReadOnlyList<NodeCertificate> All,
    IReadOnlyList<(ClusterMember Host, Message Why)> Unreachable,
    DateTimeOffset ReadAt
)
{
    /// <summary>Certificates that are valid for less time than the cluster's setting. Nobody has chosen that of an adopted one.</summary>
    public IReadOnlyList<NodeCertificate> MadeForLess(ClusterSpec spec)
    {
        var authority = NodeCertificate.EndOfClusterAuthority(All);
        return [.. All.Where(c => spec.Adopted is null && c.IsShort(spec.CertificateYears, authority))];
    }

    /// <summary>The certificate in a file that expires first, or null if none was read.</summary>
    public NodeCertificate? Nearest => All.Where(c => !c.InMemory).MinBy(c => c.Ends);
}
