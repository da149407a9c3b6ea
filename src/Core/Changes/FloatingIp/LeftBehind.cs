using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>The hosts that a plan leaves uncleaned, and that can take a floating IP when they return.</summary>
internal static class LeftBehind
{
    /// <summary>The plan with a warning of what happens then. Whoever starts it allows <see cref="ReturnedHosts"/> to do so.</summary>
    public static async Task<Plan> AnnounceAsync(Cluster cluster, Plan plan, IClusterStore clusters, CancellationToken cancellationToken)
    {
        var sharing = plan.Spec.NotCleaned.Where(m =>
            !cluster.Spec.IsNotCleaned(m.HostId) && SharedIp.All.Any(ip => ip.Suits(cluster.Spec, m.Role))
        );
        List<ClusterMember> own = [];
        List<ClusterMember> imported = [];
        foreach (var host in sharing)
        {
            // A panel that knows a host only from a backup may be rehearsing a restore, while that host serves production.
            var isOwn = await clusters.IsRecordedAsync(cluster.Id, host.HostId, cancellationToken);
            if (isOwn)
            {
                own.Add(host);
            }
            else
            {
                imported.Add(host);
            }
        }

        if (own.Count + imported.Count == 0)
        {
            return plan;
        }

        var notCleaned = plan.Spec.NotCleaned.Select(m => own.Contains(m) ? m with { SwitchesOffOnReturn = true } : m);
        return plan with
        {
            Spec = plan.Spec with { NotCleaned = [.. notCleaned] },
            Warning = ChangesMessages.Together(
                plan.Warning,
                own.Count > 0 ? FloatingIpMessages.SwitchedOffOnReturn(PlanMessages.Names(own)) : null,
                imported.Count > 0 ? FloatingIpMessages.OfferedOnReturn(PlanMessages.Names(imported)) : null
            ),
        };
    }
}
