using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings that stay true while the panel cannot see the cluster: certificates, and work that is left to do.</summary>
internal static class UpkeepFindings
{
    public static IEnumerable<HealthFinding> Of(ClusterSpec spec, ClusterView view, CertificateLimits limits, DateTimeOffset now)
    {
        var certificates = OnNodes(spec, view.Certificates?.All);
        foreach (var missed in AuthorityFindings.Of(spec, certificates))
        {
            yield return missed;
        }

        var current = certificates.Except(AuthorityFindings.Outdated(spec, certificates));
        var ending = current.Where(c => c.EndsSoon(now, limits.WarnDays)).OrderBy(c => c.Ends).ToList();
        if (ending is [var first, ..])
        {
            var text = MonitoringMessages.CertificateExpires(first, now);
            yield return new(
                HealthFinding.CertificatesKey,
                first.Ends < now ? HealthLevel.Degraded : HealthLevel.Healthy,
                ending.Count == 1 ? text : text + " " + HealthMessages.CertificatesEnding(ending.Count)
            )
            {
                Remedy = RemedyFor(ending),
            };
        }
        else if (OnNodes(spec, view.Certificates?.MadeForLess(spec)) is [_, ..] shorter)
        {
            yield return new(
                "certificates/short",
                HealthLevel.Healthy,
                MonitoringMessages.CertificatesShort(shorter, spec.CertificateYears)
            )
            {
                Remedy = Remedy.RenewCertificates,
            };
        }

        if (view.FailedTest is { } test)
        {
            yield return test.Finding;
        }

        if (BackupFindings.Of(view.Backups, now) is { } backups)
        {
            yield return backups;
        }

        if (BackupFindings.JudgeEncryptionKey(spec, view.Backups) is { } key)
        {
            yield return key;
        }

        if (BackupFindings.JudgePanelNode(view) is { } onNode)
        {
            yield return onNode;
        }

        if (view.Deployment?.Deployment is { IsHalfway: true, StartedAt: not null } stopped)
        {
            yield return new(HealthFinding.DeploymentKey, HealthLevel.Healthy, HealthMessages.ChangeStopped(stopped))
            {
                Remedy = Remedy.OpenDeployment,
                DeploymentId = stopped.Id,
            };
        }
        else if (NotUpgraded(spec, view) is [_, ..] older)
        {
            yield return new("upgrade", HealthLevel.Healthy, HealthMessages.UpgradeIncomplete(spec.Version.ToString(), older))
            {
                Remedy = Remedy.Upgrade,
            };
        }
    }

    /// <summary>The note about a version of Kubernetes whose patches have ended, or nothing.</summary>
    public static IEnumerable<HealthFinding> OfVersion(KubernetesVersion version, DateTimeOffset now) =>
        version.Release.SupportEnds is { } end && end < DateOnly.FromDateTime(now.UtcDateTime)
            ? [new(HealthFinding.VersionKey, HealthLevel.Healthy, KubernetesMessages.WithoutPatches(version.Minor, end))]
            : [];

    /// <summary>The note about Secrets in plain text, or nothing. The owner's own flag counts, also as an edit by hand.</summary>
    public static IEnumerable<HealthFinding> OfSecrets(ClusterSpec spec, ClusterView view)
    {
        var servers = (view.Health?.Installed ?? []).Select(node => node.Server).OfType<PodPaths>().ToList();
        if (!spec.EncryptsSecrets && servers.Count > 0 && !servers.Exists(s => s.Flags.Any(f => f.Name == EncryptionSettings.Flag)))
        {
            yield return new(HealthFinding.PlainSecretsKey, HealthLevel.Healthy, HealthMessages.SecretsPlain) { Remedy = Remedy.Harden };
        }
    }

    private static Remedy? RemedyFor(List<NodeCertificate> ending)
    {
        if (ending.Exists(c => c.IsAuthority))
        {
            return Remedy.ExtendCas;
        }

        return ending.Exists(c => c.RenewedAs is not null) ? Remedy.RenewCertificates : null;
    }

    // After a later change, such as one of the settings, a stopped upgrade can no longer be resumed.
    private static List<ClusterMember> NotUpgraded(ClusterSpec spec, ClusterView view) =>
        view is { Error: null, State: { } state } && view.Deployment?.Deployment.EndedAt < view.NodesBeganAt
            ? [.. spec.Members.IntersectBy(state.Nodes.Where(n => n.IsOlderThan(spec.Version)).Select(n => n.Name), m => m.NodeName)]
            : [];

    // Findings name nodes, and omit hosts that have left since the reading.
    public static List<NodeCertificate> OnNodes(ClusterSpec spec, IEnumerable<NodeCertificate>? certificates) =>
        [.. (certificates ?? []).Join(spec.Members, c => c.HostId, m => m.HostId, (c, m) => c with { HostName = m.NodeName })];
}
