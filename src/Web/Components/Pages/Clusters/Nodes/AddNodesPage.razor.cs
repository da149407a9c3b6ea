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

    [Inject]
    public required NavigationManager Navigation { get; init; }

    private List<Guid> Masters => _model.Request.MasterHostIds;

    private List<Guid> Workers => _model.Request.WorkerHostIds;

    private string Chosen =>
        (Masters.Count, Workers.Count) switch
        {
            (0, 0) => T("Choose a role for at least one host."),
            (1, 1) => T("1 master and 1 worker to add"),
            (1, var workers) => T("1 master and {0} workers to add", workers),
            (var masters, 1) => T("{0} masters and 1 worker to add", masters),
            var (masters, workers) => T("{0} masters and {1} workers to add", masters, workers),
        };

    protected override async Task OnLoadedAsync()
    {
        _model.BeginFor(Cluster, await Clusters.ListAsync(Leaving), await Hosts.ListAsync(Leaving));
        _model.OfferHosts(max: 1);
    }

    private void Leave() => Navigation.NavigateTo($"/clusters/{Id}");

    private void Changed() => (_change, _report) = (null, null);

    private void Check() =>
        _change = new AddNodes(Id, [.. Masters], [.. Workers])
        {
            Addresses = new Dictionary<Guid, string>(_model.Request.Addresses),
            Labels = new Dictionary<Guid, string>(_model.Request.Labels),
        };
}
