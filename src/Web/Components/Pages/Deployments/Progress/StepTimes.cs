using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Feeds;

namespace ClusterPanel.Web.Components.Pages.Deployments.Progress;

/// <summary>How long steps took on one host in earlier deployments, and the time that a running one therefore still needs.</summary>
/// <param name="seconds">The usual duration, by the key of the step.</param>
public sealed class StepTimes(IReadOnlyDictionary<string, double> seconds)
{
    private const int Searched = 1000;
    private const int Compared = 3;

    /// <summary>Takes the last deployments of the same kind. Steps that those lack may be in the last creation.</summary>
    public static async Task<StepTimes> ReadAsync(
        DeploymentService deployments,
        DeploymentSnapshot current,
        CancellationToken cancellationToken
    )
    {
        var succeeded = (await deployments.ListAsync(null, Searched, cancellationToken))
            .Where(d => d.Status == DeploymentStatus.Succeeded)
            .OrderByDescending(d => d.ClusterId == current.Deployment.ClusterId)
            .ToLookup(d => d.Kind);
        var times = new List<(string Step, DeploymentKind Kind, double Seconds)>();
        foreach (var earlier in succeeded[current.Deployment.Kind].Take(Compared).Union(succeeded[DeploymentKind.CreateCluster].Take(1)))
        {
            var plan = await deployments.ReadPlanAsync(earlier.Id, cancellationToken);
            times.AddRange(
                from attempt in await deployments.ListAttemptsAsync(earlier.Id, cancellationToken)
                where
                    attempt is { Status: StepStatus.Succeeded, EndedAt: not null } && plan.Spec.IsSimulator == current.Plan.Spec.IsSimulator
                join stage in plan.Stages on attempt.Stage equals stage.Key
                select (stage.Step, earlier.Kind, (attempt.EndedAt!.Value - attempt.StartedAt).TotalSeconds)
            );
        }

        return new(
            times
                .GroupBy(t => t.Step)
                .ToDictionary(g => g.Key, g => Median([.. g.Where(t => t.Kind == g.First().Kind).Select(t => t.Seconds).Order()]))
        );
    }

    /// <summary>True if a step takes so much longer than usual that an estimate would mislead.</summary>
    public bool IsOverdue(DeploymentGrid grid, DateTimeOffset now) =>
        grid.Running.Any(c => seconds.TryGetValue(c.Stage.Step, out var usual) && c.Duration(now)?.TotalSeconds > (2 * usual) + 30);

    /// <summary>Schedules the remaining work as the runner does. Null if more than a quarter of the plan's steps have never run.</summary>
    public TimeSpan? Left(DeploymentGrid grid, DateTimeOffset now)
    {
        var steps = grid.Stages.Select(s => s.Step).ToHashSet();
        if (seconds.Count == 0 || steps.Count(s => !seconds.ContainsKey(s)) * 4 > steps.Count)
        {
            return null;
        }

        var groups = grid.Stages.Index().Where(s => s.Index == 0 || !s.Item.WithPrevious);
        return TimeSpan.FromSeconds(
            groups.Sum(g => Left(grid, [g.Item, .. grid.Stages.Skip(g.Index + 1).TakeWhile(s => s.WithPrevious)], now))
        );
    }

    private double Left(DeploymentGrid grid, List<Stage> group, DateTimeOffset now)
    {
        var (end, unknown) = (0.0, seconds.Values.Average());
        var wave = new PriorityQueue<double, double>();
        var busy = group.ToDictionary(s => s.Key, _ => new PriorityQueue<double, double>());
        var ends = group.ToDictionary(s => s.Key, _ => 0.0);
        foreach (var host in grid.Hosts)
        {
            var at = NextTurn(wave, group[0].Wave ?? int.MaxValue);
            foreach (var cell in group.Select(s => grid.Cell(s, host)).OfType<GridCell>().Where(c => !c.IsDone))
            {
                var spent = cell.Status == StepStatus.Running ? cell.Duration(now)!.Value.TotalSeconds : 0;
                at = Math.Max(at, NextTurn(busy[cell.Stage.Key], cell.Stage.Width));
                at = Math.Max(at, ends.GetValueOrDefault(cell.Stage.After ?? ""));
                at += Math.Max(0, seconds.GetValueOrDefault(cell.Stage.Step, unknown) - spent);
                busy[cell.Stage.Key].Enqueue(at, at);
                ends[cell.Stage.Key] = Math.Max(ends[cell.Stage.Key], at);
            }

            wave.Enqueue(at, at);
            end = Math.Max(end, at);
        }

        return end;
    }

    private static double NextTurn(PriorityQueue<double, double> ends, int width) => ends.Count < width ? 0 : ends.Dequeue();

    // Unlike the mean, the median ignores a single host that was down for ten minutes.
    private static double Median(List<double> sorted) => sorted[sorted.Count / 2];
}
