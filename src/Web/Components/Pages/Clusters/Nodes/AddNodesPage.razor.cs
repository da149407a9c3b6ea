using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class AddNodesPage
{
    private readonly CreateClusterModel _model = new();
    private AddNodes? _change;
    private PreflightReport? _report;

    [Inject]
    public required HostService Hosts { get; init; }

    private List<Guid> Masters => _model.Request.MasterHostIds;

    private List<Guid> Workers => _model.Request.WorkerHostIds;

    private string Chosen =>
        $"{Masters.Count} {(Masters.Count == 1 ? "master" : "masters")} and "
        + $"{Workers.Count} {(Workers.Count == 1 ? "worker" : "workers")} to add";

    protected override async Task OnLoadedAsync() =>
        _model.BeginFor(Cluster, await Clusters.ListAsync(Leaving), await Hosts.ListAsync(Leaving));

    private void Changed() => (_change, _report) = (null, null);

    private void Check() =>
        _change = new AddNodes(Id, [.. Masters], [.. Workers])
        {
            Addresses = new Dictionary<Guid, string>(_model.Request.Addresses),
            Labels = new Dictionary<Guid, string>(_model.Request.Labels),
        };
}
