using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the expired certificates that stop components, for plans that must begin with them.</summary>
internal static class ExpiredCertificates
{
    /// <exception cref="ConflictException">A clock is wrong or a CA has expired, so that new certificates would not help.</exception>
    public static async Task<IReadOnlyList<NodeCertificate>> ReadAsync(
        PlannerServices services,
        IEnumerable<ClusterMember> nodes,
        CancellationToken cancellationToken
    ) =>
        (await ReadAllAsync(services, nodes, null, cancellationToken)).FindAll(c =>
            CertificateFindings.Stops(c, services.Time.GetUtcNow())
        );

    /// <summary>All certificates of the nodes that respond, with the names that they lack for a spec.</summary>
    public static async Task<List<NodeCertificate>> ReadAllAsync(
        PlannerServices services,
        IEnumerable<ClusterMember> nodes,
        ClusterSpec? spec,
        CancellationToken cancellationToken
    )
    {
        var all = await ReadWithoutCheckAsync(services, nodes, spec, cancellationToken);
        if (CertificateFindings.WhyNotRenew(all, services.Time.GetUtcNow()) is { } why)
        {
            throw new ConflictException(why);
        }

        return all;
    }

    /// <summary>True if these expired certificates leave too few masters for etcd's quorum.</summary>
    public static bool StopEtcd(ClusterSpec spec, IEnumerable<NodeCertificate> expired)
    {
        var stopping = expired.Where(c => c.IsAuthority || c.RenewedAs is "etcd-peer" or "etcd-server" or RenewableCertificate.Kubelet);
        var working = spec.ControlPlane.ExceptBy(stopping.Select(c => c.HostId), m => m.HostId);
        return working.Count() < EtcdQuorum.Majority(spec.ControlPlane.Count());
    }

    /// <summary>True if etcd has no quorum, or if the panel cannot ask it.</summary>
    public static async Task<bool> LacksQuorumAsync(PlannerServices services, ClusterSpec spec, CancellationToken cancellationToken)
    {
        try
        {
            return EtcdQuorum.WhyLost(await services.Health.ReadEtcdAsync(spec, cancellationToken)) is not null;
        }
        catch (ConflictException)
        {
            return true;
        }
    }

    /// <summary>All certificates of the nodes that respond.</summary>
    public static async Task<List<NodeCertificate>> ReadWithoutCheckAsync(
        PlannerServices services,
        IEnumerable<ClusterMember> nodes,
        ClusterSpec? spec,
        CancellationToken cancellationToken
    )
    {
        var answers = await services.Members.RunAsync(
            nodes,
            MonitoringMessages.ReadCertificates,
            _ => CertificateScript.Text,
            (node, result) => CertificateScript.Parse(node, result, services.Time.GetUtcNow(), spec),
            cancellationToken
        );
        return [.. answers.SelectMany(a => a.Answer ?? [])];
    }
}
