using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Endpoints;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

public sealed partial class HostsPage
{
    private const int MaxReasons = 3;
    private readonly HashSet<Guid> _refreshing = [];
    private readonly HostView _view = new();
    private IReadOnlyList<Host>? _hosts;
    private IReadOnlyList<Credential> _credentials = [];
    private IReadOnlyList<Cluster> _clusters = [];
    private IReadOnlyList<HostRow> _rows = [];
    private ListedCluster? _listed;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required CredentialService Credentials { get; init; }

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required ISnackbar Snackbar { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    /// <summary>Words that a host's row must contain.</summary>
    [SupplyParameterFromQuery]
    public string? Q { get; set; }

    /// <inheritdoc cref="HostFilter.State"/>
    [SupplyParameterFromQuery]
    public string? State { get; set; }

    /// <inheritdoc cref="HostFilter.Cluster"/>
    [SupplyParameterFromQuery]
    public string? Cluster { get; set; }

    /// <inheritdoc cref="HostFilter.Credential"/>
    [SupplyParameterFromQuery]
    public string? Credential { get; set; }

    /// <inheritdoc cref="HostFilter.Label"/>
    [SupplyParameterFromQuery]
    public string? Label { get; set; }

    private IReadOnlyList<Host> AwaitingApproval => [.. (_hosts ?? []).Where(AwaitsApproval)];

    private IEnumerable<string> Labels =>
        _rows
            .SelectMany(r => HostLabels.Read(r.Host.Labels))
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Order(StringComparer.OrdinalIgnoreCase);

    private string Count =>
        (_view.Matching.Count, _hosts!.Count) switch
        {
            (0, 1) => T("0 of 1 host"),
            (1, 1) => T("1 host"),
            var (matching, all) => matching < all ? T("{0} of {1} hosts", matching, all) : T("{0} hosts", all),
        };

    // The export has the same filters as the page.
    private string ExportAddress => "/hosts.csv" + new Uri(Navigation.Uri).Query;

    // OnParametersSet follows.
    protected override Task OnInitializedAsync() => ReadAsync();

    protected override void OnParametersSet() => Arrange();

    private static bool AwaitsApproval(Host host) => host.Condition is HostCondition.WaitsForApproval or HostCondition.KeyNotRead;

    private async Task LoadAsync()
    {
        await ReadAsync();
        Arrange();
    }

    private async Task ReadAsync()
    {
        _credentials = await Credentials.ListAsync(Leaving);
        _clusters = await Clusters.ListAsync(Leaving);
        _hosts = await Hosts.ListAsync(Leaving);
    }

    private void Arrange()
    {
        if (_hosts is not null)
        {
            _rows = HostRow.Of(_hosts, _credentials, _clusters);
            _view.Show(_rows, new HostFilter(Q, State, Cluster, Credential, Label));
        }
    }

    private void Filter(string name, ChangeEventArgs e) =>
        Navigation.NavigateTo(
            Navigation.GetUriWithQueryParameter(name, e.Value?.ToString() is { } text && !string.IsNullOrWhiteSpace(text) ? text : null),
            replace: true
        );

    private async Task AddAsync()
    {
        var listed = await Dialogs.AddHostsAsync(null, LoadAsync);
        _listed = listed.HasOnlyHosts ? _listed : listed;
        await LoadAsync();
    }

    // Hundreds of hosts do not fit into a URL.
    private void CreateCluster() => Navigation.NavigateTo("/clusters/new", new NavigationOptions { HistoryEntryState = _listed!.ToText() });

    private async Task ApproveAsync(IReadOnlyList<Host> hosts)
    {
        await Dialogs.ApproveKeysAsync(hosts);
        await LoadAsync();
    }

    private async Task ReviewChangedAsync(Host host)
    {
        var parameters = new DialogParameters<ChangedKeyDialog> { { d => d.Host, host } };
        var dialog = await Dialogs.ShowAsync<ChangedKeyDialog>(T("New host key of {0}", Show.Host(host.Name)), parameters);
        await dialog.Result;
        await LoadAsync();
    }

    private Task RefreshAllAsync() => RefreshAsync(_hosts!);

    private async Task RefreshAsync(IReadOnlyList<Host> hosts)
    {
        var chosen = hosts.Where(h => h.TrustedKey is not null && _refreshing.Add(h.Id)).ToList();
        await HostBatch.RunAsync(
            chosen,
            async host =>
            {
                Host? refreshed = null;
                try
                {
                    refreshed = await Hosts.ProbeAsync(host.Id, Leaving);
                }
                catch (Core.RefusedException e)
                {
                    await InvokeAsync(() => Snackbar.Add(e.Reason.ToString(), Severity.Warning));
                }

                await InvokeAsync(() =>
                {
                    _refreshing.Remove(host.Id);
                    if (refreshed is { } current)
                    {
                        _hosts = [.. _hosts!.Select(h => h.Id == current.Id ? current : h)];
                        Arrange();
                    }

                    StateHasChanged();
                });
            },
            Leaving
        );
    }

    private async Task LabelAsync(IReadOnlyList<Host> hosts)
    {
        await Dialogs.LabelHostsAsync(hosts);
        await LoadAsync();
    }

    private async Task DeleteAsync(IReadOnlyList<Host> hosts)
    {
        var names = Show.Hosts(hosts.Select(h => h.Name));
        await Dialogs.ConfirmAsync(
            T("Delete {0}?", names),
            hosts.Count == 1 ? T("Delete host") : T("Delete hosts"),
            () => DeleteEachAsync(hosts),
            null,
            hosts.Count == 1
                ? T("The panel deletes this host and its approved key from the inventory. Nothing changes on the host itself.")
                : T("The panel deletes these hosts and their approved keys from the inventory. Nothing changes on the hosts themselves.")
        );
        await LoadAsync();
    }

    // Nodes of a cluster cannot be deleted. The other hosts are deleted nevertheless.
    private async Task DeleteEachAsync(IReadOnlyList<Host> hosts)
    {
        var refused = new List<string>();
        foreach (var host in hosts)
        {
            try
            {
                await Hosts.DeleteAsync(host.Id, CancellationToken.None);
            }
            catch (Core.ConflictException e)
            {
                refused.Add(hosts.Count == 1 ? e.Reason.ToString() : $"{Show.Host(host.Name)}: {e.Reason}");
            }
        }

        if (refused.Count > 0)
        {
            var others = refused.Count > MaxReasons ? " " + T("{0} more hosts were not deleted.", refused.Count - MaxReasons) : "";
            throw new Core.ConflictException(string.Join(" ", refused.Take(MaxReasons)) + others);
        }
    }
}
