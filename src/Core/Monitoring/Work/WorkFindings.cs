using System.Text.RegularExpressions;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about a cluster whose API is ready, but which does not do its work.</summary>
internal static partial class WorkFindings
{
    private const string AdmissionKey = "admission";
    private const string ApisKey = "apis";
    private const string DnsKey = "dns";
    private const string MetricsApi = "v1beta1.metrics.k8s.io";

    // Two readings must agree.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(25);

    // The pods behind an API or a webhook need a while after each rollout and eviction.
    private static readonly TimeSpan PodDelay = TimeSpan.FromSeconds(55);

    /// <param name="hasFailedNodes">True if a node has failed or restarts, which explains what its pods no longer do.</param>
    /// <param name="hasLostTraffic">True if nodes cannot reach the pods of the DNS.</param>
    public static IEnumerable<HealthFinding> Of(Readings readings, bool hasFailedNodes, bool hasLostTraffic)
    {
        var view = readings.View;
        if (view.Work is { } work)
        {
            foreach (var name in work.WithoutLeader.Where(_ => ElectsLeaders(readings)))
            {
                if (!readings.IsFromDeployment($"leader/{name}", work.ReadAt))
                {
                    var text = name == ClusterWork.Scheduler ? CauseMessages.NoScheduler : CauseMessages.NoControllerManager;
                    yield return Degraded($"leader/{name}", text) with
                    {
                        Nodes = [.. readings.Spec.ControlPlane],
                    };
                }
            }

            if (work.WhyNotAdmitted is { } why && readings.Counts(AdmissionKey, work.ReadAt, PodDelay))
            {
                yield return Degraded(AdmissionKey, CauseMessages.PodNotAdmitted(why));
            }

            // metrics-server is a default add-on, and waits for a node that takes workloads.
            var hasNoNodeForPods = view.State?.Nodes.All(n => n.RepelsPods) == true;
            var unavailable = work.UnavailableApis.Where(a => !(hasNoNodeForPods && a.Name == MetricsApi)).ToList();
            if (unavailable is [var (api, reason), ..] && IsUnexplained(ApisKey) && readings.Counts(ApisKey, work.ReadAt, PodDelay))
            {
                yield return Degraded(ApisKey, CauseMessages.ApiUnavailable(api, reason));
            }
        }

        // Without ready pods, the DNS has its own finding, or the owner has removed it.
        var workloads = view.State?.Workloads ?? [];
        var shouldResolve =
            workloads.Any(w => w is { Kind: SystemWorkloadKind.Dns, Ready: > 0 }) && workloads.All(w => w.Ready >= w.Wanted);
        if (
            shouldResolve
            && !hasLostTraffic
            && view.Health is { DnsPolicy: null, WithoutDns: [var first, ..] nodes }
            && IsUnexplained(DnsKey)
        )
        {
            if (readings.Counts(DnsKey, readings.HostsSeenAt, Delay))
            {
                yield return Degraded(DnsKey, CauseMessages.DnsSilent(HealthMessages.Names(nodes))) with
                {
                    Remedy = readings.RepairOr(Remedy.Diagnose, DnsKey, first),
                    HostId = first.HostId,
                    Nodes = nodes,
                };
            }
        }

        bool IsUnexplained(string key) => !hasFailedNodes || readings.IsAlarm(key);
    }

    private static HealthFinding Degraded(string key, Message text) => new(key, HealthLevel.Degraded, text) { Remedy = Remedy.Diagnose };

    // Otherwise the Lease of an earlier election stays, and nobody renews it.
    private static bool ElectsLeaders(Readings readings) =>
        !WithoutElection().IsMatch(readings.Spec.KubeadmConfiguration ?? "")
        && readings.View.Edits?.All.Any(e => e is { Field: "--leader-elect", Actual: "false" }) != true;

    [GeneratedRegex(@"leader-elect\W+(value\W+)?false", RegexOptions.CultureInvariant)]
    private static partial Regex WithoutElection();
}
