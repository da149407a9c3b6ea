using ClusterPanel.Core.Clusters;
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

    /// <summary>The same with the valid certificates too, and with the names that they lack for a spec.</summary>
    public static async Task<List<NodeCertificate>> ReadAllAsync(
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
        List<NodeCertificate> all = [.. answers.SelectMany(a => a.Answer ?? [])];
        return CertificateFindings.WhyNotRenew(all, services.Time.GetUtcNow()) is { } why ? throw new ConflictException(why) : all;
    }
}
