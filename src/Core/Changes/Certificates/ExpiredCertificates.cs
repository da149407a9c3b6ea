using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the expired certificates that stop components, for plans that must begin with them.</summary>
internal static class ExpiredCertificates
{
    /// <exception cref="ConflictException">A clock is wrong or a CA has expired, so that new certificates would not help.</exception>
    public static async Task<IReadOnlyList<NodeCertificate>> ReadAsync(
        HostsHealthService health,
        IEnumerable<ClusterMember> nodes,
        CancellationToken cancellationToken
    ) => (await ReadAllAsync(health, nodes, cancellationToken)).FindAll(c => CertificateFindings.Stops(c, health.Now));

    /// <summary>The same with the valid certificates too.</summary>
    public static async Task<List<NodeCertificate>> ReadAllAsync(
        HostsHealthService health,
        IEnumerable<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        var answers = await health.RunAsync(
            nodes,
            MonitoringMessages.ReadCertificates,
            _ => CertificateScript.Text,
            (node, result) => CertificateScript.Parse(node, result, health.Now),
            cancellationToken
        );
        List<NodeCertificate> all = [.. answers.SelectMany(a => a.Answer ?? [])];
        return CertificateFindings.WhyNotRenew(all, health.Now) is { } why ? throw new ConflictException(why) : all;
    }
}
