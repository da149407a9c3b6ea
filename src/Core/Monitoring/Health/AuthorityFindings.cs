using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Finds the nodes that have missed an extension of the CAs.</summary>
internal static class AuthorityFindings
{
    /// <summary>The CAs of which a master has a certificate with a later end.</summary>
    public static List<NodeCertificate> Outdated(ClusterSpec spec, IEnumerable<NodeCertificate> certificates)
    {
        var authorities = certificates
            .Where(c => c is { IsAuthority: true, KeyHash: not null })
            .GroupBy(c => (c.HostId, c.File, c.KeyHash), (_, same) => same.MaxBy(c => c.Ends)!)
            .ToList();
        var ofMasters = authorities.FindAll(c => spec.ControlPlane.Any(m => m.HostId == c.HostId));
        return authorities.FindAll(c => ofMasters.Exists(m => (m.KeyHash, m.Subject) == (c.KeyHash, c.Subject) && m.Ends > c.Ends));
    }

    /// <summary>The master that an extension has reached first. Without one, it is the first master.</summary>
    public static ClusterMember MasterWithLongest(ClusterSpec spec, IEnumerable<NodeCertificate> certificates)
    {
        var outdated = Outdated(spec, certificates);
        return spec.ControlPlane.MinBy(m => outdated.Count(c => c.HostId == m.HostId))!;
    }

    /// <summary>A finding for each node that has missed an extension of the CAs.</summary>
    public static IEnumerable<HealthFinding> Of(ClusterSpec spec, IEnumerable<NodeCertificate> certificates) =>
        Outdated(spec, certificates)
            .DistinctBy(c => c.HostId)
            .Select(c => new HealthFinding($"ca/{c.HostId}", HealthLevel.Degraded, AuthorityMessages.Missed(c.HostName, c.File, c.Ends))
            {
                HostId = c.HostId,
                Remedy = spec.ControlPlane.Any(m => m.HostId == c.HostId) ? Remedy.ExtendCas : Remedy.RenewCertificates,
            });
}
