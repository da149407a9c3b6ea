using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Home;

public sealed partial class HomePage
{
    private const int MaxTroubled = 5;

    private bool _showsAll;
    private IReadOnlyList<Deployment> _running = [];
    private IReadOnlyList<Deployment> _finished = [];
    private IReadOnlyList<Cluster> _clusters = [];
    private IReadOnlyList<Cluster> _existing = [];
    private Dictionary<Guid, Deployment> _newest = [];
    private bool _loaded;

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [Inject]
    public required ClusterViews Views { get; init; }

    protected override Task OnInitializedAsync() => LoadAsync();

    private async Task LoadAsync()
    {
        _clusters = await Clusters.ListAsync(Leaving);
        _existing = [.. _clusters.Where(c => !c.IsGone)];
        var deployments = await Deployments.ListAsync(null, 200, Leaving);
        _running = [.. deployments.Where(d => !d.HasEnded)];
        _finished = [.. deployments.Where(d => d.HasEnded).Take(8)];
        _newest = deployments.GroupBy(d => d.ClusterId).ToDictionary(g => g.Key, g => g.First());
        _loaded = true;
    }

    private List<(Cluster Cluster, HealthReport Report)> Troubled() =>
        [
            .. _existing
                .Select(c => (Cluster: c, Views.Of(c.Id).Report))
                .Where(c => c.Report.Findings.Any(f => f.IsProblem))
                .OrderBy(c => c.Report.Level.Rank()),
        ];

    private bool IsBusy(Cluster cluster) => _running.Any(d => d.ClusterId == cluster.Id && d.IsInTheWay);

    private bool IsSimulator(Guid clusterId) => _clusters.FirstOrDefault(c => c.Id == clusterId)?.Spec.IsSimulator == true;
}
