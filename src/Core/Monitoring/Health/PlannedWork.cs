using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A time in which a deployment disturbs a node or the cluster on purpose.</summary>
/// <param name="From">When it began.</param>
/// <param name="Until">When it ended, or the current time.</param>
internal sealed record PlannedWork(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>A kubelet that has just started can restart static pods, and report its Node as not Ready, after the step's end.</summary>
    public static readonly TimeSpan Recovery = TimeSpan.FromSeconds(30);

    private static readonly string Verification = new VerifyNode().Key;

    /// <summary>True if the node joins or leaves.</summary>
    public bool ChangesMembership { get; init; }

    /// <summary>True if the whole host may be off.</summary>
    public bool MayBeOff { get; init; }

    /// <summary>The last work of a deployment on each host that it has disturbed.</summary>
    public static Dictionary<Guid, PlannedWork> OnHosts(CurrentDeployment current, PlannedWork whole)
    {
        Dictionary<Guid, PlannedWork> work = [];
        if (current is not { Plan: { } plan })
        {
            return work;
        }

        var steps = plan.Stages.ToDictionary(s => s.Key, s => s.Step);
        foreach (var attempt in current.Attempts)
        {
            var (step, end) = (steps.GetValueOrDefault(attempt.Stage, ""), attempt.EndedAt ?? whole.Until);
            if (AllSteps.Catalog.Restarts(step))
            {
                work[attempt.HostId] = new(attempt.StartedAt, end) { MayBeOff = current.Deployment.Kind == DeploymentKind.MaintainNodes };
            }
            else if (step == Verification && work.TryGetValue(attempt.HostId, out var last) && attempt.StartedAt <= last.Until + Recovery)
            {
                work[attempt.HostId] = last with { Until = end };
            }
        }

        // A host that leaves without being cleaned has failed before.
        foreach (var member in plan.Joining().Concat(plan.Members().Where(m => plan.IsLeaving(m) && !plan.Spec.IsNotCleaned(m.HostId))))
        {
            work[member.HostId] = whole with { ChangesMembership = true, MayBeOff = true };
        }

        return work;
    }
}
