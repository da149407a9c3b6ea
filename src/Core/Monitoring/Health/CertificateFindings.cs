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
    public static Message? WhyNotRenew(IReadOnlyList<NodeCertificate> certificates, DateTimeOffset now) =>
        WrongClock(certificates, now) ?? ExpiredAuthority(certificates, now);

    /// <summary>Names a host whose clock makes a certificate invalid, or hides that it is. Otherwise null.</summary>
    public static Message? WrongClock(IEnumerable<NodeCertificate> certificates, DateTimeOffset now)
    {
        var odd = certificates
            .Where(c => !c.InMemory && c.ClockOffset.Duration() > ClockTolerance)
            .FirstOrDefault(c => IsInvalid(c, now) || IsInvalid(c, now + c.ClockOffset));
        return odd is null ? null : CauseMessages.ClockDiffers(odd.HostName, now + odd.ClockOffset, now);
    }

    /// <summary>The CA that expires first, or null. During a rotation, a file also has the previous one, which does not count.</summary>
    public static NodeCertificate? FirstAuthorityToEnd(IEnumerable<NodeCertificate> certificates) =>
        certificates.Where(c => c.IsAuthority).GroupBy(c => (c.HostId, c.File), (_, file) => file.MaxBy(c => c.Ends)!).MinBy(c => c.Ends);

    /// <summary>The CA that expires first. Null if it outlasts a CA of kubeadm, as an extended one does.</summary>
    public static NodeCertificate? FirstShortAuthority(IEnumerable<NodeCertificate> certificates, DateTimeOffset now) =>
        FirstAuthorityToEnd(certificates) is { } ca && ca.Ends < Validity.End(now, Validity.MinimumCaYears + 1) ? ca : null;

    /// <summary>Puts the finding about certificates before those that it explains, which then offer no remedy that would fail.</summary>
    public static List<HealthFinding> AsCause(List<HealthFinding> findings, ClusterSpec spec, ClusterView view, DateTimeOffset now)
    {
        var certificates = UpkeepFindings.OnNodes(spec, view.Certificates?.All);
        var obstacle = Obstacle(spec, certificates, now);
        var cause = obstacle ?? findings.Find(f => f is { Key: HealthFinding.CertificatesKey, Level: HealthLevel.Degraded });
        if (cause is null)
        {
            return findings;
        }

        var hosts = certificates
            .Where(c => Stops(c, now) || ((obstacle is not null || cause.Remedy is null) && IsInvalid(c, now + c.ClockOffset)))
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

    private static HealthFinding? Obstacle(ClusterSpec spec, List<NodeCertificate> certificates, DateTimeOffset now)
    {
        if (WrongClock(certificates, now) is { } clock)
        {
            return new(HealthFinding.CertificatesKey, HealthLevel.Degraded, clock);
        }

        var outdated = AuthorityFindings.Outdated(spec, certificates);
        if (ExpiredAuthority(certificates.Except(outdated), now) is { } expired)
        {
            return new(HealthFinding.CertificatesKey, HealthLevel.Degraded, expired) { Remedy = Remedy.ExtendCas };
        }

        return outdated.Exists(c => c.Ends < now) ? AuthorityFindings.Of(spec, certificates).First() : null;
    }

    private static Message? ExpiredAuthority(IEnumerable<NodeCertificate> certificates, DateTimeOffset now) =>
        FirstAuthorityToEnd(certificates) is { } ca && ca.Ends < now ? CauseMessages.AuthorityExpired(ca.HostName, ca.File, ca.Ends) : null;

    private static bool IsInvalid(NodeCertificate certificate, DateTimeOffset time) => time < certificate.Begins || time > certificate.Ends;
}
