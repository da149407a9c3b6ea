using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Certificates that are not valid, as the cause of other findings.</summary>
internal static class CertificateFindings
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(10);

    /// <summary>True for an expired certificate without which kubelet or a static pod does not work.</summary>
    public static bool Stops(NodeCertificate certificate, DateTimeOffset now) =>
        certificate is { InMemory: false, RenewedAs: { } name }
        && certificate.Ends < now
        && (name == RenewableCertificate.Kubelet || RenewableCertificate.Restarted([name]).Any());

    /// <summary>Why new certificates would not help: a wrong clock or an expired CA. Otherwise null.</summary>
    public static Message? WhyNotRenew(IReadOnlyList<NodeCertificate> certificates, DateTimeOffset now)
    {
        var files = certificates.Where(c => !c.InMemory).ToList();
        if (
            files.Find(c => c.ClockOffset.Duration() > ClockTolerance && (IsInvalid(c, now) || IsInvalid(c, now + c.ClockOffset))) is
            { } odd
        )
        {
            return CauseMessages.ClockDiffers(odd.HostName, now + odd.ClockOffset, now);
        }

        return FirstAuthorityToEnd(files) is { } ca && ca.Ends < now ? CauseMessages.AuthorityExpired(ca.HostName, ca.File, ca.Ends) : null;
    }

    /// <summary>The CA that expires first, or null. During a rotation, a file also has the previous one, which does not count.</summary>
    public static NodeCertificate? FirstAuthorityToEnd(IEnumerable<NodeCertificate> certificates) =>
        certificates
            .Where(c => c.File.EndsWith("ca.crt", StringComparison.Ordinal) && c.RenewedAs is null)
            .GroupBy(c => (c.HostId, c.File), (_, file) => file.MaxBy(c => c.Ends)!)
            .MinBy(c => c.Ends);

    /// <summary>Puts the finding about certificates before those that it explains, which then offer no remedy that would fail.</summary>
    public static List<HealthFinding> AsCause(List<HealthFinding> findings, ClusterSpec spec, ClusterView view, DateTimeOffset now)
    {
        var certificates = UpkeepFindings.OnNodes(spec, view.Certificates?.All);
        var cause = WhyNotRenew(certificates, now) is { } obstacle
            ? new(HealthFinding.CertificatesKey, HealthLevel.Degraded, obstacle)
            : findings.Find(f => f is { Key: HealthFinding.CertificatesKey, Level: HealthLevel.Degraded });
        if (cause is null)
        {
            return findings;
        }

        var hosts = certificates
            .Where(c => Stops(c, now) || (cause.Remedy is null && IsInvalid(c, now + c.ClockOffset)))
            .Select(c => c.HostId)
            .ToHashSet();
        var others = findings.FindAll(f => f.Key != cause.Key && f.Remedy != Remedy.RenewCertificates);
        var symptoms = others.FindAll(f =>
            f is { Level: not HealthLevel.Healthy, Remedy: not (Remedy.Replace or Remedy.Remove or Remedy.CheckAccess) }
            && (
                f.HostId is { } id
                    ? hosts.Contains(id)
                    : f.Level != HealthLevel.Degraded && spec.ControlPlane.Any(m => hosts.Contains(m.HostId))
            )
        );
        cause = cause with { Level = symptoms.Exists(f => f.Level == HealthLevel.Down) ? HealthLevel.Down : HealthLevel.Degraded };
        List<HealthFinding> all =
            symptoms.Count > 0 ? [cause, .. others.Select(f => symptoms.Contains(f) ? f with { Remedy = null } : f)] : [.. others, cause];
        return [.. all.OrderBy(f => f.Level.Rank())];
    }

    private static bool IsInvalid(NodeCertificate certificate, DateTimeOffset time) => time < certificate.Begins || time > certificate.Ends;
}
