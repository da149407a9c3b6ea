using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class ClusterPage
{
    private const int MaxDeployments = 5;

    private bool _showsAll;
    private IReadOnlyList<Deployment> _deployments = [];
    private ClusterView _view = ClusterView.Nothing;
    private IReadOnlyList<HistoryEntry> _lastDay = [];

    [Inject]
    public required HealthHistoryService History { get; init; }

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    private bool Busy => _deployments.Any(d => d.IsInTheWay);

    // The masters are probed more often than the hosts are read.
    private bool AreHostsOld =>
        _view.Health is { } health
        && (
            _view.IsUnseen
            || health.IsOld(Time.GetUtcNow())
            || _view.Probes.Any(p => p.Api != ApiServerState.Ready && p.Since > health.BeganAt)
        );

    // The newest deployment if it is in progress or incomplete.
    private Deployment? Incomplete =>
        Deployment.Current(_deployments) is { } newest
        && (
            Cluster.Status is ClusterStatus.Creating or ClusterStatus.Resetting
            || !newest.IsFinished
            || (Cluster.Status == ClusterStatus.Ready && newest.CanRetry)
        )
            ? newest
            : null;

    protected override Task OnLoadedAsync() => LoadAsync(soon: !Views.Of(Id).HasFreshHosts(Cluster.Spec, Time.GetUtcNow()));

    private async Task LoadAsync(bool soon)
    {
        _deployments = await Deployments.ListAsync(Id, 50, Leaving);
        _lastDay = await History.ReadHealthAsync(Cluster, days: 1, Leaving);
        _view = await Clusters.ViewAsync(Id, soon, Leaving);
    }

    private async Task RefreshAsync()
    {
        // First, so that the page does not stay green while the database is down.
        _view = Views.Of(Id);
        await ReadClusterAsync();
        await LoadAsync(soon: _view.Health is not null && !_view.HasFreshHosts(Cluster.Spec, Time.GetUtcNow()));
    }

    private async Task ResumeAsync(Deployment stopped)
    {
        try
        {
            await Deployments.RetryAsync(stopped.Id, null, CancellationToken.None);
        }
        catch (Core.ConflictException)
        {
            // Another user was faster. The deployment's page shows its state.
        }

        Navigation.NavigateTo($"/deployments/{stopped.Id}");
    }

    private Task<bool> GiveUpAsync(ClusterMember left) =>
        Dialogs.ConfirmAsync(
            T("Remove {0} from the list?", Show.Host(left.HostName)),
            T("Remove from list"),
            () => Clusters.GiveUpHostAsync(Id, left.HostId, CancellationToken.None),
            Show.Host(left.HostName),
            T(
                "The panel deletes its record of {0}, with the host's original state. The host can no longer be cleaned.",
                Show.Host(left.HostName)
            ),
            T(
                "Only for a host that was destroyed or reinstalled: its certificates stay valid, and if it is powered on again, "
                    + "the panel neither recognizes nor cordons it."
            )
        );
}
