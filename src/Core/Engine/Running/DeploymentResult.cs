using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>What a deployment has made of its cluster, given the hosts that users have skipped.</summary>
internal sealed class DeploymentResult(DeploymentRun run, Plan plan)
{
    private readonly List<ClusterMember> _skipped = [.. plan.Members().Where(m => run.Requests.SkippedBy(m.HostId) is not null)];

    public ClusterSpec Spec
    {
        get
        {
            var behind = plan.Spec.Workers.Where(m => plan.LeavesWithoutSettings(m, _skipped.Contains(m), s => run.HasSucceeded(s, m)));
            return plan.Spec.WithSkipped(_skipped, Remaining).Missing(behind);
        }
    }

    private List<ClusterMember> Remaining => _skipped.FindAll(m => plan.RemainsWhenSkipped(m, s => run.HasSucceeded(s, m)));

    /// <summary>What users should know about a deployment that has succeeded, or null.</summary>
    /// <param name="earlier">The attempts from before this run.</param>
    public Message? Remarks(IReadOnlyList<Attempt> earlier)
    {
        // A host can be skipped while it is cordoned for the second time.
        var succeeded = earlier.Where(a => a.Status == StepStatus.Succeeded).Select(a => (a.Stage, a.HostId)).ToHashSet();
        var cordoned = _skipped.Where(m => plan.LeavesCordoned(m, s => run.HasSucceeded(s, m) || succeeded.Contains((s.Key, m.HostId))));
        List<Message> remarks = _skipped.Count == 0 ? [] : [EngineMessages.HostsSkipped(_skipped)];
        remarks.AddRange(Remaining.Select(EngineMessages.NodeRemains));
        remarks.AddRange(cordoned.Select(EngineMessages.NodeCordoned));
        foreach (var stage in plan.Stages.Where(s => s.Optional))
        {
            remarks.AddRange(
                stage
                    .Hosts.Select(h => (Host: h, Last: run.LastAttempt(stage.Key, h.Member.HostId)))
                    .Where(h => h.Last is { Status: StepStatus.Failed })
                    .Select(h => EngineMessages.StepFailedOnHost(stage, h.Host, h.Last!))
            );
        }

        var last = plan.Stages.SelectMany(s => s.Hosts.Select(h => run.LastAttempt(s.Key, h.Member.HostId)));
        List<Message> lines = remarks.Count == 0 ? [] : [Message.Join(" ", remarks)];
        lines.AddRange(last.Where(a => a?.Status == StepStatus.Succeeded).Select(a => a!.Activity).OfType<Message>());

        // Each node repeats what could not be tested in the whole cluster.
        lines = [.. lines.DistinctBy(line => line.English)];
        return lines.Count == 0 ? null : run.Log.Redactor.Clean(Message.Join("\n", lines));
    }
}
