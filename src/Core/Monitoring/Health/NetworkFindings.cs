using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about the workers' load balancers, DNS and the pod network, unless a failed node explains them.</summary>
/// <param name="failed">Names of the nodes that have failed or are restarting.</param>
internal sealed class NetworkFindings(Readings readings, IReadOnlySet<string> failed)
{
    private const string BalancersKey = "load-balancers";
    private const string StalledKey = "load-balancers/stalled";
    private const string UnreadKey = "pods/unread";

    // A load balancer skips a busy master for a moment, and needs some probes before it uses one that has returned.
    private static readonly TimeSpan BalancerDelay = TimeSpan.FromSeconds(15);

    // Pods are not ready for a while after each rollout, eviction and start of their node.
    private static readonly TimeSpan PodDelay = TimeSpan.FromMinutes(1);

    // No deployment needs to stop all of them for longer.
    private static readonly TimeSpan RolloutDelay = TimeSpan.FromMinutes(5);

    // After an outage, the counts are old as well, and one request can fail.
    private static readonly TimeSpan UnreadDelay = TimeSpan.FromSeconds(30);

    public static string KeyOf(SystemWorkloadKind kind) => $"pods/{kind}";

    public IEnumerable<HealthFinding> JudgeBalancers(IReadOnlyList<MasterProbe> probes)
    {
        var seenAt = readings.HostsSeenAt;
        var balancers = (readings.View.Health?.Balancers ?? []).Where(b => !failed.Contains(b.Worker.NodeName)).ToList();
        var stalled = balancers.Where(b => b.HasStopped).Select(b => b.Worker).ToList();
        if (stalled.Count > 0 && !readings.IsFromDeployment(StalledKey, seenAt))
        {
            yield return new(StalledKey, HealthLevel.Degraded, HealthMessages.BalancersStalled(stalled))
            {
                Remedy = readings.RepairOr(Remedy.Diagnose, StalledKey, stalled[0]),
                HostId = stalled[0].HostId,
                Nodes = stalled,
            };
        }

        var cut = (
            from balancer in balancers
            from probe in probes
            where !balancer.HasStopped && probe.Api == ApiServerState.Ready && seenAt - probe.Since >= BalancerDelay
            where balancer.Masters.Any(m => m.Address == probe.Master.Address && m.State == BalancedState.Out && m.For >= BalancerDelay)
            select (balancer.Worker, probe.Master)
        ).ToList();
        if (cut.Count > 0 && !readings.IsFromDeployment(BalancersKey, seenAt))
        {
            var text = HealthMessages.BalancersCut(cut.Select(c => c.Worker), cut.Select(c => c.Master), readings.Spec.ApiServerPort);
            yield return new(BalancersKey, HealthLevel.Degraded, text)
            {
                Remedy = Remedy.Diagnose,
                HostId = cut[0].Worker.HostId,
                Nodes = [.. cut.Select(c => c.Worker), .. cut.Select(c => c.Master)],
            };
        }
    }

    /// <summary>A finding if the counts of the pods are too old to say that they work.</summary>
    public IEnumerable<HealthFinding> JudgeOldCounts(ClusterState state) =>
        state.ReadAt - state.WorkloadsAt > HealthJudge.MaxAge && readings.HasLasted(UnreadKey, readings.View.NodesBeganAt, UnreadDelay)
            ? [new(UnreadKey, HealthLevel.Unknown, HealthMessages.PodsUnread)]
            : [];

    /// <summary>While the pods cannot be read, earlier findings stay.</summary>
    public IEnumerable<HealthFinding> JudgePods(ClusterState state) =>
        state.Workloads is { } workloads
            ? JudgePods(workloads)
            : readings.View.Report.Findings.IntersectBy(Enum.GetValues<SystemWorkloadKind>().Select(KeyOf), f => f.Key);

    private IEnumerable<HealthFinding> JudgePods(IReadOnlyList<SystemWorkload> workloads)
    {
        var seenAt = readings.View.NodesBeganAt;
        foreach (var workload in workloads.Where(w => IsShort(w) && (readings.IsAlarm(KeyOf(w.Kind)) || !IsExplained(w))))
        {
            var key = KeyOf(workload.Kind);
            var counts = readings.IsFromDeployment(key, seenAt)
                ? workload.Ready == 0 && readings.HasLasted($"{key}/none", seenAt, RolloutDelay)
                : readings.HasLasted(key, seenAt, PodDelay);
            if (counts)
            {
                yield return new(key, HealthLevel.Degraded, Message.Join(" ", Describe(workload)))
                {
                    Remedy = Remedy.Diagnose,
                    Nodes = [.. readings.Spec.Members.Where(m => workload.Ready == 0 || workload.FailingNodes.Contains(m.NodeName))],
                };
            }
        }
    }

    private IEnumerable<Message> Describe(SystemWorkload workload)
    {
        yield return HealthMessages.PodsNotReady(workload);
        if (workload.Failure is not { } failure)
        {
            yield break;
        }

        yield return failure.HasExited ? CauseMessages.Exits(failure.Pod, failure.Words) : PodMessages.NotReady(failure.Pod, failure.Words);
        var node = readings.View.Health?.Surroundings.FirstOrDefault(s => s.Node.NodeName == failure.Node);
        if (workload.Kind == SystemWorkloadKind.Dns && failure.HasExited && node?.LoopbackResolver is var (file, address))
        {
            yield return PodMessages.DnsLoops(failure.Node, file, address);
        }
    }

    // A DaemonSet without pods can be intended: that is how other programs replace kube-proxy.
    private static bool IsShort(SystemWorkload workload) =>
        workload.Ready < workload.Wanted || workload is { Kind: SystemWorkloadKind.Dns, Ready: 0 };

    private bool IsExplained(SystemWorkload workload) =>
        failed.Count > 0 && workload is not { Ready: 0, FailingNodes: [] } && workload.FailingNodes.All(failed.Contains);
}
