using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// A drain of a cordoned node. Like kubectl's, it concerns only the pods that are there at first: one that tolerates the cordon can
/// return at once. kubectl itself would hold the master's lock until its end, and cannot spare the last pod of the DNS.
/// </summary>
internal sealed class NodeDrain(StepContext context, ClusterMember master)
{
    /// <summary>The exit code if no other node can run a pod of the DNS.</summary>
    public const int DnsHasNoPlace = 3;

    // Each eviction is a process on the master, and a line among those that a failure keeps.
    private const int PodsAtOnce = 10;
    private const int ShownPods = 5;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    private readonly bool _isForced = context.Arguments<DrainOptions>().Force;
    private readonly Dictionary<string, (DateTimeOffset Next, string? Refusal)> _tries = [];
    private ILookup<string, DisruptionBudget> _budgets = DisruptionBudget.Parse("");
    private HashSet<string>? _uids;

    /// <summary>Evicts the pods whose turn it is. Returns why the node is not drained yet, or null.</summary>
    public async Task<Message?> ContinueAsync()
    {
        var listed = await context.TryReadAsync(DrainNode.ListPods, master);
        if (!listed.Succeeded)
        {
            return listed.LastLine;
        }

        var left = Left(HostAnswer.Read(master.HostName, UpgradesMessages.PodList, listed.Output, DrainedPod.Parse));
        if (left.Count == 0)
        {
            // The command runs at least once, because that of an earlier plan finds the pods itself.
            return _tries.Count == 0 && await TryEvictAsync([]) is { } failure ? string.Join(' ', failure.LastLines.TakeLast(2)) : null;
        }

        // Like kubectl, it then fails at once, and evicts no other pod either.
        if (left.FindAll(WouldBeLost) is [_, ..] lost)
        {
            throw context.Failure(MaintenanceStepMessages.DrainNodeTitle, Describe(lost, p => DrainMessages.Alone(p.Name)));
        }

        // Such a pod can have come after the plan was approved. As with kubectl, a forced drain needs the consent too.
        if (!context.Accepted.Contains(EmptyDirs.RiskName) && left.FindAll(p => p.HasData) is [_, ..] withData)
        {
            var why = Describe(withData, p => DrainMessages.HasEmptyDir(p.Name, EmptyDirs.SafeToEvict, EmptyDirs.RiskName));
            throw context.Failure(MaintenanceStepMessages.DrainNodeTitle, why);
        }

        var now = context.Time.GetUtcNow();
        if (left.Where(p => !p.IsDeleted && Try(p).Next <= now).OrderBy(p => Try(p).Next).Take(PodsAtOnce).ToList() is [_, ..] due)
        {
            await EvictAsync(due);
        }

        return Describe([.. left.OrderBy(p => p.IsDeleted)], p => p.Explain(Try(p).Refusal, _budgets));
    }

    private static Message Describe(List<DrainedPod> pods, Func<DrainedPod, Message> why) =>
        Message.Join(
            "; ",
            pods.Take(ShownPods).Select(why).Concat(pods.Count > ShownPods ? [DrainMessages.MorePods(pods.Count - ShownPods)] : [])
        );

    private (DateTimeOffset Next, string? Refusal) Try(DrainedPod pod) => _tries.GetValueOrDefault(pod.Uid);

    private List<DrainedPod> Left(IReadOnlyList<DrainedPod> pods)
    {
        // An upgrade deletes the pods of the DNS with the cordon, and kubelet can take half a minute to confirm their end.
        _uids ??= [.. pods.Where(p => !(p.IsDns && p.IsDeleted)).Select(p => p.Uid)];
        // A stopped kubelet ends no pods, so a forced drain waits only for their grace period.
        return [.. pods.Where(p => _uids.Contains(p.Uid) && !(_isForced && p.State == PodState.Overdue))];
    }

    // The drain itself takes the only pod of the DNS from its controller.
    private bool WouldBeLost(DrainedPod pod) =>
        pod is { State: PodState.Alone, IsDns: false } && !_isForced && !context.Accepted.Contains(DrainCheck.RiskOfAlone(pod.Name));

    private async Task EvictAsync(List<DrainedPod> pods)
    {
        var failure = await TryEvictAsync(pods);
        foreach (var pod in pods)
        {
            var line = failure?.LastLines.LastOrDefault(l => l.StartsWith(pod.Name + ": ", StringComparison.Ordinal));
            _tries[pod.Uid] = (context.Time.GetUtcNow() + RetryInterval, line?[(pod.Name.Length + 2)..]);
            // A node that leaves the cluster would take the pod with it.
            if (pod.IsDns && failure?.ExitCode == DnsHasNoPlace && context.Spec.Members.Any(m => m.HostId == context.Target.HostId))
            {
                _uids!.Remove(pod.Uid);
                await context.SayAsync(DrainMessages.DnsPodStays);
            }
        }

        if (failure is not null && !_isForced)
        {
            await ReadBudgetsAsync();
        }
    }

    private async Task<CommandFailedException?> TryEvictAsync(List<DrainedPod> pods)
    {
        try
        {
            var lines = string.Concat(pods.Select(p => $"{p.Name} {p.Uid}{(p.IsDns ? " dns" : "")}\n"));
            await context.ChangeAsync(DrainNode.Drain, master, Encoding.UTF8.GetBytes(lines));
            return null;
        }
        catch (CommandFailedException e) when (e.ExitCode is 1 or DnsHasNoPlace)
        {
            return e;
        }
    }

    private async Task ReadBudgetsAsync()
    {
        var result = await context.TryReadAsync(DrainNode.ListBudgets, master);
        try
        {
            _budgets = HostAnswer.Read(master.HostName, NodeStepMessages.BudgetList, result.Output, DisruptionBudget.Parse);
        }
        catch (HostAnswerException e)
        {
            // The list only explains the wait, so the drain continues without it.
            await context.SayAsync(e.Reason);
        }
    }
}
