using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Certificates that lack names which clients use, as the cause of other findings.</summary>
internal static class MissingNameFindings
{
    private const string Key = "certificates/names";

    /// <summary>Adds the finding, if there is one, before those that it can explain.</summary>
    public static List<HealthFinding> AsCause(List<HealthFinding> findings, Readings readings)
    {
        // A planned outage repeats the previous findings.
        findings = findings.FindAll(f => f.Key != Key);
        var (spec, view) = (readings.Spec, readings.View);
        var withoutExtras = spec with { ExtraSans = [], FloatingIp = null };

        // Until a change of the names has succeeded, the record still has those that it removes.
        var isChanging =
            view.Deployment?.Deployment is
            { Kind: DeploymentKind.ChangeApiServerNames or DeploymentKind.ChangeFloatingIp, Status: not DeploymentStatus.Succeeded };
        if (
            view.Certificates is not { } read
            || Lacking(isChanging ? withoutExtras : spec, read) is not [var first, .. var more]
            || readings.IsFromDeployment(Key, read.ReadAt)
            || findings.Exists(f => f is { Key: HealthFinding.CertificatesKey, Level: not HealthLevel.Healthy })
        )
        {
            return findings;
        }

        var text = PkiMessages.NamesMissing(first, [.. more.Select(c => c.HostName).Except([first.HostName])]);
        var cause = new HealthFinding(Key, HealthLevel.Degraded, text) { Remedy = Remedy.RenewCertificates };

        // The cluster itself uses no additional name.
        if (Lacking(withoutExtras, read).Count == 0)
        {
            return [.. findings.Append(cause).OrderBy(f => f.Level.Rank())];
        }

        // A renewal needs all masters, and an etcd that accepts writes.
        var urgent = findings.FindAll(f =>
            f.Level != HealthLevel.Healthy
            && (view.Probes.Any(p => p.Error is not null) || f is { Level: HealthLevel.Down, Key: not ControlPlaneHealth.OutageKey })
        );
        var others = findings.Except(urgent).ToList();
        List<HealthFinding> all =
        [
            .. urgent,
            others.Exists(f => f.Level == HealthLevel.Down) ? cause with { Level = HealthLevel.Down } : cause,
            // Neither a recovery of etcd nor a restore is needed for an outage that the missing name causes.
            .. others.Select(f => f.Level == HealthLevel.Down ? f with { Remedy = Remedy.Diagnose } : f),
        ];
        return [.. all.OrderBy(f => f.Level.Rank())];
    }

    // The spec may have changed since the reading.
    private static List<NodeCertificate> Lacking(ClusterSpec spec, ClusterCertificates read) =>
        [
            .. from certificate in read.All
            where certificate.MissingNames.Count > 0
            join master in spec.ControlPlane on certificate.HostId equals master.HostId
            let names = certificate.MissingNames.Intersect(RequiredNames.Of(spec, master, certificate.File)).ToList()
            where names.Count > 0
            select certificate with
            {
                HostName = master.NodeName,
                MissingNames = names,
            },
        ];
}
