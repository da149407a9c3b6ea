using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class AddNodesPage
{
    private readonly CreateClusterModel _model = new();
    private Cluster? _cluster;
    private AddNodes? _change;
    private PreflightReport? _report;
    private bool _loaded;

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required HostService Hosts { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    private IReadOnlyList<Crumb> Crumbs => [new("Clusters", "/clusters"), new(_cluster!.Name, $"/clusters/{Id}")];

    private List<Guid> Masters => _model.Request.MasterHostIds;

    private List<Guid> Workers => _model.Request.WorkerHostIds;

    private string Chosen =>
        $"{Masters.Count} {(Masters.Count == 1 ? "master" : "masters")} and "
        + $"{Workers.Count} {(Workers.Count == 1 ? "worker" : "workers")} to add";

    protected override async Task OnParametersSetAsync()
    {
        if (_cluster?.Id == Id)
        {
            return;
        }

        _cluster = await Clusters.FindAsync(Id, CancellationToken.None);
        _model.BeginFor(_cluster, await Clusters.ListAsync(CancellationToken.None), await Hosts.ListAsync(CancellationToken.None));
        _loaded = true;
    }

    private void Changed() => (_change, _report) = (null, null);

    private void Check() =>
        _change = new AddNodes(Id, [.. Masters], [.. Workers])
        {
            Addresses = new Dictionary<Guid, string>(_model.Request.Addresses),
            Labels = new Dictionary<Guid, string>(_model.Request.Labels),
        };
}
