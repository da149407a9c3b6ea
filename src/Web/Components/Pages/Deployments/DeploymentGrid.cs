using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Feeds;

namespace ClusterPanel.Web.Components.Pages.Deployments;

/// <summary>A deployment as a grid of stages and hosts: the plan with the last attempt in each cell.</summary>
public sealed class DeploymentGrid
{
    private readonly Dictionary<(string, Guid), GridCell> _cells = [];
    private Plan? _plan;

    public static DeploymentGrid Empty { get; } = new();

    public IReadOnlyList<Stage> Stages { get; private init; } = [];

    /// <summary>True if the deployment can continue without a host.</summary>
    public bool MayBeSkipped(ClusterMember host) => _plan?.MayBeSkipped(host, s => Cell(s, host)?.Status == StepStatus.Succeeded) == true;

    /// <summary>The new host that replaces a leaving one, or null.</summary>
    public ClusterMember? Added => Hosts.Any(IsLeaving) ? _plan?.Joining().FirstOrDefault() : null;

    /// <summary>All hosts of the plan, masters first.</summary>
    public IReadOnlyList<ClusterMember> Hosts { get; private init; } = [];

    public IReadOnlyList<GridCell> Running => [.. _cells.Values.Where(c => c.Status == StepStatus.Running)];

    public IReadOnlyList<GridCell> Failed => [.. _cells.Values.Where(c => c.Status == StepStatus.Failed && !c.Stage.Optional)];

    /// <summary>Failed optional stages. They are only warnings.</summary>
    public IReadOnlyList<GridCell> Warned => [.. _cells.Values.Where(c => c.Status == StepStatus.Failed && c.Stage.Optional)];

    public static DeploymentGrid Of(DeploymentSnapshot snapshot)
    {
        var grid = new DeploymentGrid
        {
            Stages = snapshot.Plan.Stages,
            _plan = snapshot.Plan,
            Hosts = [.. snapshot.Plan.Members().OrderBy(m => m.Role)],
        };
        var latest = Attempt.Last(snapshot.Attempts).ToDictionary(a => (a.Stage, a.HostId));
        foreach (var stage in snapshot.Plan.Stages)
        {
            foreach (var host in stage.Hosts)
            {
                var key = (stage.Key, host.Member.HostId);
                grid._cells[key] = new GridCell(stage, host.Member, latest.GetValueOrDefault(key));
            }
        }

        return grid;
    }

    /// <summary>A stage on a host, or null if the stage does not include the host.</summary>
    public GridCell? Cell(Stage stage, ClusterMember host) => _cells.GetValueOrDefault((stage.Key, host.HostId));

    /// <summary>True if a leaving host stays a node when it is skipped now.</summary>
    public bool RemainsWhenSkipped(ClusterMember host) =>
        _plan?.RemainsWhenSkipped(host, s => Cell(s, host)?.Status == StepStatus.Succeeded) == true;

    /// <summary>True if the plan removes a host from the cluster.</summary>
    public bool IsLeaving(ClusterMember host) => _plan?.IsLeaving(host) == true;

    /// <summary>Number of hosts on which a stage is done.</summary>
    public int Done(Stage stage) => Cells(stage).Count(c => c.IsDone);

    public IEnumerable<GridCell> Cells(Stage stage) => stage.Hosts.Select(h => _cells[(stage.Key, h.Member.HostId)]);
}
