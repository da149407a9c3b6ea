using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The readings of one judgement, and what decides whether a trouble in them counts.</summary>
internal sealed class Readings
{
    private readonly PlannedWork? _deployment;

    public Readings(ClusterSpec spec, ClusterView view, DateTimeOffset now)
    {
        (Spec, View, Now, Existing) = (spec, view, now, view.Existing(spec));
        Dictionary<Guid, PlannedWork> work = [];
        if (view.Deployment is { Deployment: var deployment } current)
        {
            // A deployment that resumes has not caused what failed during its pause.
            Memory.Pause = deployment.IsFinished ? (deployment.Id, now) : Before.Pause;
            var from = Memory.Pause.Deployment == deployment.Id ? Memory.Pause.At.AddTicks(1) : deployment.CreatedAt;
            _deployment = new(
                from,
                deployment.IsFinished ? deployment.EndedAt ?? current.Attempts.Max(a => a.EndedAt) ?? deployment.CreatedAt : now
            );
            work = PlannedWork.OnHosts(current, _deployment);
        }

        foreach (var id in spec.Members.Select(m => m.HostId))
        {
            if ((work.GetValueOrDefault(id) ?? Before.Work.GetValueOrDefault(id)) is { } last)
            {
                Memory.Work[id] = last;
            }
        }
    }

    public ClusterSpec Spec { get; }

    public ClusterView View { get; }

    public DateTimeOffset Now { get; }

    /// <summary>The members that have joined and have not left.</summary>
    public IReadOnlyList<ClusterMember> Existing { get; }

    /// <summary>When the reading of the hosts began.</summary>
    public DateTimeOffset HostsSeenAt => View.Health?.BeganAt ?? View.NodesBeganAt;

    /// <summary>For the next judgement.</summary>
    public HealthMemory Memory { get; } = new();

    private HealthMemory Before => View.Report.Memory;

    public static string KeyOf(ClusterMember member) => $"host/{member.HostId}";

    /// <summary>The work on a node that explains a trouble, or null.</summary>
    public PlannedWork? WorkOn(ClusterMember member, string key, DateTimeOffset seenAt, TimeSpan recovery) =>
        Memory.Work.TryGetValue(member.HostId, out var work) && Explains(work, key, seenAt, recovery) ? work : null;

    /// <summary>True for a trouble that any deployment can cause on any node, such as another list in a load balancer.</summary>
    public bool IsFromDeployment(string key, DateTimeOffset seenAt) =>
        _deployment is not null && Explains(_deployment, key, seenAt, TimeSpan.Zero);

    /// <summary>Notes a trouble. True if all readings have shown it for a time.</summary>
    public bool HasLasted(string key, DateTimeOffset seenAt, TimeSpan time)
    {
        if (View.EndsRemedy)
        {
            return true;
        }

        var since = Memory.Suspicions[key] = Before.Suspicions.GetValueOrDefault(key, seenAt);
        return IsAlarm(key) || seenAt - since >= time;
    }

    /// <summary>True if a trouble has lasted for a time, and no deployment explains it.</summary>
    public bool Counts(string key, DateTimeOffset seenAt, TimeSpan time) => !IsFromDeployment(key, seenAt) && HasLasted(key, seenAt, time);

    /// <summary>True if the finding has lowered the health of the previous report.</summary>
    public bool IsAlarm(string key) => Before.Alarms.ContainsKey(key);

    /// <summary>True if that alarm has included configuration drift.</summary>
    public bool HasDrifted(string key) => IsAlarm(key) && Before.Drifted.Contains(key);

    /// <summary>A repair, unless one of that node has failed while the finding lasted.</summary>
    public Remedy RepairOr(Remedy next, string key, ClusterMember node)
    {
        // A panel that has just started does not know how old a finding is.
        var since = Before.Alarms.GetValueOrDefault(key, View.Report.ReadAt is null ? DateTimeOffset.MinValue : Now);
        var hasJustFailed =
            View.Deployment is { Deployment: { Kind: DeploymentKind.RepairNodes, Status: DeploymentStatus.Failed } repair, Plan: { } plan }
            && plan.Stages[0].Includes(node)
            && since <= repair.EndedAt;
        if (!View.EndsRemedy && !hasJustFailed && !Before.Unrepaired.Contains(key))
        {
            return Remedy.Repair;
        }

        Memory.Unrepaired.Add(key);
        return next;
    }

    /// <summary>The report with this judgement's memory.</summary>
    public HealthReport Remember(HealthReport report)
    {
        foreach (var finding in report.Findings.Where(f => f.Level != HealthLevel.Healthy))
        {
            Memory.Alarms[finding.Key] = Before.Alarms.GetValueOrDefault(finding.Key, Now);
        }

        Memory.Drifted.UnionWith(Memory.Alarms.Keys.Where(HasDrifted));
        Memory.Unrepaired.UnionWith(Before.Unrepaired.Intersect(Memory.Alarms.Keys));
        return report with { Memory = Memory };
    }

    // An earlier alarm does not end just because its repair begins.
    private bool Explains(PlannedWork work, string key, DateTimeOffset seenAt, TimeSpan recovery) =>
        seenAt <= work.Until + recovery && Before.Alarms.GetValueOrDefault(key, work.From) >= work.From;
}
