using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class NodesPage
{
    private const int PageSize = 50;

    // Marks the URLs that this page wrote. They come back from the browser late, and would undo what the user has done since.
    private readonly string _mark = Guid.NewGuid().ToString();
    private ClusterNodes _nodes = null!;
    private NodeQuery _query = null!;
    private HashSet<Guid> _selected = [];
    private Deployment? _running;
    private int _page;
    private ILookup<string, NodeRequests>? _requests;
    private Message? _requestsError;
    private DateTimeOffset _requestsReadAt;
    private IReadOnlyList<NodeVolume> _volumes = [];
    private bool _isMeasuring;

    [Inject]
    public required WhatIfService WhatIf { get; init; }

    [Inject]
    public required VolumeService Volumes { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [SupplyParameterFromQuery]
    public string? Q { get; set; }

    [SupplyParameterFromQuery]
    public string? Role { get; set; }

    [SupplyParameterFromQuery]
    public string? State { get; set; }

    [SupplyParameterFromQuery]
    public string? Sort { get; set; }

    [SupplyParameterFromQuery]
    public string? Page { get; set; }

    [SupplyParameterFromQuery]
    public string? Selected { get; set; }

    private static IReadOnlyList<(string Column, string Text)> Columns =>
        [("name", T("Node")), ("role", T("Role")), ("state", T("State")), ("address", T("Address")), ("version", T("Version"))];

    private bool IsReadingRequests => _requests is null && _requestsError is null;

    protected override void OnLoaded() =>
        (_query, _selected, _page) = (
            new(Q, Role, State, Sort),
            NodeSelection.Read(Selected, Cluster),
            int.TryParse(Page, out var page) ? page : 1
        );

    protected override void OnParametersSet()
    {
        if (Exists && Navigation.HistoryEntryState != _mark)
        {
            OnLoaded();
        }
    }

    protected override Task OnLoadedAsync() => LoadAsync(soon: !Views.Of(Id).HasFreshHosts(Cluster.Spec, Time.GetUtcNow()));

    protected override Task OnShownAsync() => ReadRequestsAsync();

    // Not with the page's timer, because it lists all pods.
    private async Task ReadRequestsAsync()
    {
        (_requests, _requestsError, _requestsReadAt) = (null, null, Time.GetUtcNow());
        try
        {
            var placement = await WhatIf.ReadPlacementAsync(Cluster, Leaving);
            _requests = placement.Requests.ToLookup(r => r.Node);
            await MeasureAsync(placement.NodeVolumes);
        }
        catch (HostException e)
        {
            _requestsError = e.Reason;
        }
    }

    // The list does not wait for the hosts, of which one can be off.
    private async Task MeasureAsync(IReadOnlyList<NodeVolume> volumes)
    {
        _volumes = volumes;
        _isMeasuring = true;
        StateHasChanged();
        _volumes = await Volumes.MeasureAsync(Cluster, volumes, Leaving);
        _isMeasuring = false;
    }

    private async Task LoadAsync(bool soon)
    {
        _running = (await Deployments.ListAsync(Id, 50, Leaving)).FirstOrDefault(d => d.IsInTheWay);
        _nodes = new(Cluster, await Clusters.ViewAsync(Id, soon, Leaving), _running is not null);
    }

    private async Task RefreshAsync()
    {
        // First, so that the page does not stay green while the database is down.
        _nodes = new(Cluster, Views.Of(Id), _running is not null);
        await ReadClusterAsync();
        await LoadAsync(soon: false);
    }

    private void Filter(NodeQuery query)
    {
        _query = query;
        TurnTo(1);
    }

    private void SortBy(string column) =>
        Filter(_query with { Sort = column == _query.Column && !_query.IsDescending ? $"-{column}" : column });

    private string? Order(string column) =>
        column != _query.Column ? null
        : _query.IsDescending ? "descending"
        : "ascending";

    private bool IsSelected(ListedNode node) => node.Member is { } member && _selected.Contains(member.HostId);

    private void Select(IEnumerable<ListedNode> nodes, bool isSelected)
    {
        _selected = [.. isSelected ? _selected.Union(Ids(nodes)) : _selected.Except(Ids(nodes))];
        TurnTo(_page);
    }

    private void TurnTo(int page)
    {
        _page = page;
        Dictionary<string, object?> values = new()
        {
            ["q"] = _query.Text,
            ["role"] = _query.Role,
            ["state"] = _query.State,
            ["sort"] = _query.Sort,
            ["page"] = page > 1 ? page : null,
            ["selected"] = NodeSelection.Write(_selected),
        };
        var address = Navigation.GetUriWithQueryParameters(values.ToDictionary(v => v.Key, v => v.Value is "" ? null : v.Value));
        Navigation.NavigateTo(address, new NavigationOptions { ReplaceHistoryEntry = true, HistoryEntryState = _mark });
    }

    private string ChangeOf(string path, IEnumerable<ListedNode> nodes) =>
        $"/clusters/{Id}/nodes/{path}?selected={NodeSelection.Write(Ids(nodes))}";

    private List<ListedNode> Seen(List<ListedNode> nodes, bool cordoned) =>
        _nodes is { CanChange: true, IsOld: false } ? nodes.FindAll(n => n.Node is not null && n.IsCordoned == cordoned) : [];

    private Task<bool> CordonAsync(List<ListedNode> nodes) =>
        Dialogs.ConfirmAsync(
            nodes is [var one] ? T("Cordon {0}?", one.Name) : T("Cordon {0} nodes?", nodes.Count),
            T("Cordon"),
            () => SetSchedulableAsync(Clusters.CordonAsync, nodes),
            null,
            T("No new pods are scheduled on {0}. Current pods stay.", Show.Hosts(nodes.Select(n => n.Name)))
        );

    private Task<bool> UncordonAsync(List<ListedNode> nodes) =>
        Dialogs.ConfirmAsync(
            nodes is [var one] ? T("Uncordon {0}?", one.Name) : T("Uncordon {0} nodes?", nodes.Count),
            T("Uncordon"),
            () => SetSchedulableAsync(Clusters.UncordonAsync, nodes),
            null,
            T("New pods can be scheduled on {0} again.", Show.Hosts(nodes.Select(n => n.Name)))
        );

    private async Task SetSchedulableAsync(Func<Guid, string, CancellationToken, Task> set, List<ListedNode> nodes)
    {
        foreach (var (done, node) in nodes.Index())
        {
            try
            {
                await set(Id, node.Name, CancellationToken.None);
            }
            catch (Exception e) when (e is HostException or ConflictException)
            {
                throw new ConflictException(
                    done == 0 ? e.Reason : T("Stopped at {0}, after {1} of {2} nodes. {3}", node.Name, done, nodes.Count, e.Reason),
                    e
                );
            }
        }
    }

    private static IEnumerable<Guid> Ids(IEnumerable<ListedNode> nodes) => nodes.Select(n => n.Member?.HostId).OfType<Guid>();

    private static string Balancer(ClusterMember? member) =>
        member switch
        {
            null or { Role: NodeRole.ControlPlane } => "",
            { LoadBalancer: LoadBalancerKind.Ipvs } => "IPVS",
            { LoadBalancer: LoadBalancerKind.Nftables } => "nftables",
            _ => T("automatic"),
        };
}
