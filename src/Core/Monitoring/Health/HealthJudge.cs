using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Turns the readings of a cluster into its health.</summary>
public static class HealthJudge
{
    /// <summary>Older readings of masters and Nodes say nothing about the present.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(3);

    private const string AccessKey = "access";

    // The request for the Nodes also fails when its master does. The next one goes to another master.
    private static readonly TimeSpan NodesDelay = TimeSpan.FromSeconds(20);

    /// <summary>The next report. It depends on nothing but the arguments.</summary>
    /// <param name="view">Its readings, and the previous report.</param>
    /// <param name="limits">When the panel warns about certificates.</param>
    /// <param name="now">The current time.</param>
    public static HealthReport Judge(Cluster cluster, ClusterView view, CertificateLimits limits, DateTimeOffset now)
    {
        var returned = ReturnedHostFindings.Of(cluster.Spec, view);
        if (cluster.Status != ClusterStatus.Ready)
        {
            return HealthReport.NotRead with { Findings = [.. returned] };
        }

        var readings = new Readings(cluster.Spec, view, now);
        var masters = new ControlPlaneHealth(readings);
        var found = masters.IsRead ? Find(readings, masters) : null;
        var readAt = found is null ? view.Report.ReadAt : masters.Probes.Min(p => p.BeganAt);
        if (IsOld(readAt, now))
        {
            found = [Unknown(HealthMessages.ReadingsOld)];
        }

        if (found is null)
        {
            return readings.Remember(view.Report);
        }

        var findings = found
            .OrderBy(f => f.Level.Rank())
            .Concat([.. UpkeepFindings.Of(cluster.Spec, view, limits, now), .. view.MissingFiles, .. returned])
            .Concat(UpkeepFindings.OfVersion(cluster.Spec.Version, now))
            .Concat(UpkeepFindings.OfSecrets(cluster.Spec, view))
            .OrderBy(f => f.Level == HealthLevel.Healthy)
            .DistinctBy(f => f.Key)
            .ToList();
        findings = CertificateFindings.AsCause(findings, cluster.Spec, view, now);
        findings = MissingNameFindings.AsCause(findings, readings);
        findings = cluster.Spec.Adopted is null ? findings : ForAdopted(findings);
        return readings.Remember(new(findings.FirstOrDefault()?.Level ?? HealthLevel.Healthy, readAt, findings));
    }

    // Only buttons that work are offered. An older kubelet is no stopped upgrade there.
    private static List<HealthFinding> ForAdopted(List<HealthFinding> findings) =>
        findings
            .FindAll(f => f.Remedy != Remedy.Upgrade)
            .ConvertAll(f =>
                f.Remedy switch
                {
                    Remedy.Replace or Remedy.Remove or Remedy.Clean => f with { Remedy = Remedy.CheckAccess },
                    Remedy.Repair or Remedy.Rebuild or Remedy.RevertEdits or Remedy.FreeSpace => f with { Remedy = Remedy.Diagnose },
                    Remedy.RecoverEtcd => f with { Remedy = Remedy.Backups },
                    _ => f,
                }
            );

    // The clock may have been set back.
    private static bool IsOld(DateTimeOffset? readAt, DateTimeOffset now) => (now - readAt)?.Duration() > MaxAge;

    // Null if a reading is still missing, so that the previous report stays.
    private static List<HealthFinding>? Find(Readings readings, ControlPlaneHealth masters)
    {
        if (masters.Outage() is { } outage)
        {
            var nodes = new NodeFindings(readings, masters, null);
            var workers = readings.Spec.Workers.Select(nodes.Of).OfType<HealthFinding>();
            return masters.PlannedCauses() is [_, ..] causes
                ? PlannedOutage(readings, causes)
                : [nodes.WithCause(outage) with { Nodes = readings.Spec.Members }, .. OfEtcd(readings), .. workers];
        }

        if (masters.Probes.Any(p => p.Error is null))
        {
            return WhileServing(readings, masters);
        }

        // Without a worker, nobody sees that the only master is off.
        return masters.Probes is [var only] && readings.WorkOn(only.Master, AccessKey, only.BeganAt, TimeSpan.Zero) is { MayBeOff: true }
            ? PlannedOutage(readings, [only.Master])
            : [NoAccess(masters.Probes)];
    }

    private static List<HealthFinding>? WhileServing(Readings readings, ControlPlaneHealth masters)
    {
        var view = readings.View;
        var blind = JudgeUnreadCluster(readings, masters);
        List<HealthFinding> found = [.. OfEtcd(readings), .. JudgeNodes(readings, masters, blind is null ? view.State : null)];
        if (blind is not null)
        {
            found.Add(blind);
        }

        if (found.All(f => f.Level != HealthLevel.Down) && EtcdFindings.Unexplained(readings) is { } unexplained)
        {
            found.Add(unexplained with { Nodes = [.. readings.Spec.ControlPlane] });
        }

        if (found.All(f => f.Level == HealthLevel.Healthy) && EtcdFindings.Unread(readings) is { } unread)
        {
            found.Add(unread);
        }

        // A command without a panel prints the first report, which therefore waits until it knows whether a rebuild helps.
        if (view.Report.ReadAt is null && masters.Probes.Where(masters.HasFailed).Any(new ExitFindings(readings).IsEtcdUndecided))
        {
            return null;
        }

        // One bad reading suffices for an alarm, but its end needs all of them, also after a restart of the panel.
        var isComplete =
            view is { State: not null, Error: null, Health: not null }
            && !EtcdFindings.IsUnhealthy(readings)
            && (view.Report.ReadAt is not null || readings.Memory.Suspicions.Count == 0);
        return isComplete || found.Any(f => f.Level != HealthLevel.Healthy) ? found : null;
    }

    private static IEnumerable<HealthFinding> OfEtcd(Readings readings) =>
        EtcdFindings.Of(readings).Select(finding => finding with { Nodes = [.. readings.Spec.ControlPlane] });

    private static HealthFinding? JudgeUnreadCluster(Readings readings, ControlPlaneHealth masters)
    {
        var view = readings.View;
        if (masters.Probes.Where(p => p is { Api: ApiServerState.Unknown, Error: not null }).ToList() is [_, ..] unseen)
        {
            return NoAccess(unseen);
        }

        if (masters.Probes.FirstOrDefault(p => p.Api == ApiServerState.Unknown) is { } unclear)
        {
            return Unknown(HealthMessages.ProbeUnclear(unclear.Master));
        }

        if (view.Error is { } error)
        {
            return readings.HasLasted(AccessKey, view.NodesBeganAt, NodesDelay) ? Unknown(HealthMessages.NodesUnread(error)) : null;
        }

        return IsOld(view.State?.ReadAt, readings.Now) ? Unknown(HealthMessages.ReadingsOld) : null;
    }

    private static List<HealthFinding> JudgeNodes(Readings readings, ControlPlaneHealth masters, ClusterState? state)
    {
        var spec = readings.Spec;
        List<HealthFinding> found = [];
        if (spec.HasOwnNetwork && state?.Nodes.All(n => n.Ready != true) == true)
        {
            var key = NetworkFindings.KeyOf(SystemWorkloadKind.PodNetwork);
            if (!readings.IsFromDeployment(key, readings.View.NodesBeganAt))
            {
                found.Add(new(key, HealthLevel.Degraded, MonitoringMessages.PodNetworkMissing(spec)));
                state = null;
            }
        }

        var nodes = new NodeFindings(readings, masters, state);
        found.AddRange(spec.ControlPlane.Concat(spec.Workers).Select(nodes.Of).OfType<HealthFinding>());
        var failed = spec
            .Members.IntersectBy(found.Where(f => f.Level != HealthLevel.Healthy).Select(f => f.HostId), m => m.HostId)
            .ToList();
        var explained = failed.Concat(nodes.Restarting).Select(m => m.NodeName).ToHashSet();
        var (network, pods) = (new NetworkFindings(readings, explained), new PodFindings(readings, explained));
        found.AddRange([
            .. state is null ? [] : pods.All(),
            .. state is null ? [] : network.JudgePods(state).Concat(network.JudgeOldCounts(state)),
            .. new PartFindings(readings).OfOtherNodes(explained.Except(nodes.Unsteady.Select(m => m.NodeName)).ToHashSet()),
            .. InstalledFindings.Of(readings, explained),
            .. VolumeFindings.Of(spec, readings.View),
            .. network.JudgeBalancers(masters.Probes),
            .. FloatingIpFindings.JudgeStrangers(readings),
            .. FloatingIpFindings.JudgeApi(readings, masters.Probes),
            .. FloatingIpFindings.JudgeGateway(readings),
            .. state is null ? [] : WorkFindings.Of(readings, explained.Count > 0, pods.HasLostTraffic),
        ]);
        return nodes.Restarting.Count == 0
            ? found
            : [.. found, Work(readings, HealthFinding.WorkKey, HealthMessages.Restarting(nodes.Restarting))];
    }

    // What was wrong before cannot be read now, and so has not ended.
    private static List<HealthFinding> PlannedOutage(Readings readings, IReadOnlyList<ClusterMember> causes) =>
        [
            .. readings.View.Report.Findings.Where(f =>
                f is { Level: HealthLevel.Degraded or HealthLevel.Down, Key: not ControlPlaneHealth.OutageKey }
            ),
            Work(readings, HealthFinding.PlannedOutageKey, HealthMessages.PlannedOutage(causes)),
        ];

    private static HealthFinding Work(Readings readings, string key, Message text) =>
        new(key, HealthLevel.Healthy, text) { Remedy = Remedy.OpenDeployment, DeploymentId = readings.View.Deployment?.Deployment.Id };

    private static HealthFinding NoAccess(IReadOnlyList<MasterProbe> probes) =>
        Unknown(
            HealthMessages.NoAccess(probes.Select(p => p.Master), probes.Any(p => p.Api == ApiServerState.Ready), probes[0].Error!.Reason)
        ) with
        {
            Remedy = Remedy.CheckAccess,
        };

    private static HealthFinding Unknown(Message text) => new(AccessKey, HealthLevel.Unknown, text);
}
