using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Takes over the registries and the proxy of a stopped request. Without one, it can only find the nodes that are
/// <see cref="CaughtUpRecord.Ahead"/>.
/// </summary>
internal sealed class NewerPullSettings(PlannerServices services, Guid clusterId, StoredRequests requests)
{
    /// <param name="completes">True if the plan gives all nodes the settings, so that it can take a request that only some have.</param>
    public async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, bool completes, CancellationToken cancellationToken)
    {
        var used = PullSettings.All.Where(s => s.IsIn(record.Spec) || record.Nodes.Any(n => n.PullsWith.ContainsKey(s))).ToList();

        // Nodes that already have containerd cannot be compared with settings for Docker. That change has compared them before it began.
        if (
            used.Count == 0
            || (record.Spec.Runtime == RuntimeKind.Docker && await requests.FindStoppedRuntimeChangeAsync(cancellationToken) is not null)
        )
        {
            return record;
        }

        foreach (var setting in used)
        {
            record = await AddAsync(setting, record, completes, cancellationToken);
        }

        return record;
    }

    private async Task<CaughtUpRecord> AddAsync(
        PullSetting setting,
        CaughtUpRecord record,
        bool completes,
        CancellationToken cancellationToken
    )
    {
        var spec = record.Spec;
        var nodes = record.Nodes.Select(n => n.Node).Where(n => !spec.HasMissedSettings(n));
        var (same, other) = await PullComparison.ReadAsync(services, clusterId, setting, spec, nodes, cancellationToken);
        if (other.Count == 0)
        {
            return record;
        }

        var stopped = setting.With(spec, await requests.FindStoppedAsync(DeploymentKind.ChangeSettings, cancellationToken) ?? spec);
        if (setting.Differs(spec, stopped) && !RegistryRules.Check(stopped).Any())
        {
            var reached = (await PullComparison.ReadAsync(services, clusterId, setting, stopped, other, cancellationToken)).Same;
            if (reached.Count > 0)
            {
                // Masters get the settings last.
                return completes || record.Masters.Confirm(m => reached.Contains(m.Node))
                    ? record.Taking(stopped, InstalledMessages.TakesPullSetting(setting))
                    : WithAhead(reached);
            }
        }

        // Masters that a restore has built have the backup's settings, while the workers still have the newer ones.
        var areAhead = other.Masters().Count > same.Masters().Count || (other.Workers().Count > 1 && same.Workers().Count == 0);
        return areAhead ? WithAhead(other) : record;

        CaughtUpRecord WithAhead(List<ClusterMember> ahead) => record with { Ahead = new(record.Ahead) { [setting] = ahead } };
    }
}
