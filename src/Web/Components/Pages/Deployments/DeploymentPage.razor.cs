using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Feeds;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Deployments;

public sealed partial class DeploymentPage
{
    /// <summary>Minimum time between two renders, however many lines arrive.</summary>
    private static readonly TimeSpan RenderInterval = TimeSpan.FromMilliseconds(100);

    private DeploymentWatch? _watch;
    private DeploymentSnapshot? _snapshot;
    private DeploymentGrid _grid = DeploymentGrid.Empty;
    private LogTail? _tail;
    private (string?, string?, string?) _filter;
    private DateTimeOffset _now;
    private bool _isSimulator;
    private bool _busy;
    private string? _error;

    [Inject]
    public required DeploymentFeed Feed { get; init; }

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    /// <summary>Filters the log by host, or null.</summary>
    [SupplyParameterFromQuery]
    public string? Host { get; set; }

    /// <summary>Filters the log by stage, or null.</summary>
    [SupplyParameterFromQuery]
    public string? Stage { get; set; }

    /// <summary>Filters the log by text, or null.</summary>
    [SupplyParameterFromQuery]
    public string? Q { get; set; }

    private IReadOnlyList<Crumb> Crumbs =>
        _snapshot is null
            ? [new("Clusters", "/clusters")]
            : [new("Clusters", "/clusters"), new(_snapshot.Deployment.ClusterName, $"/clusters/{_snapshot.Deployment.ClusterId}")];

    private string Title => _snapshot!.Deployment.Kind.Text(_snapshot.Deployment.ClusterName).ToString();

    public override void Dispose()
    {
        base.Dispose();
        _watch?.Dispose();
    }

    protected override async Task OnParametersSetAsync()
    {
        if (_watch is null)
        {
            (_watch, _filter) = (Feed.Watch(Id), (Host, Stage, Q));
            _tail = NewTail(_watch);
            _ = WatchAsync(_watch, Leaving);
        }
        else if (_filter != (Host, Stage, Q))
        {
            _filter = (Host, Stage, Q);
            _tail = NewTail(_watch);
            await _tail.PullAsync(Leaving);
        }
    }

    // A link may contain an invalid filter. Then the page shows the error and the whole log.
    private LogTail NewTail(DeploymentWatch watch)
    {
        var errors = new LogQuery(0, 1)
        {
            Host = Host,
            Stage = Stage,
            Search = Q,
        }.Check();
        _error = errors.Count > 0 ? string.Join(" ", errors.Select(e => e.Message)) : null;
        return errors.Count > 0
            ? new(Deployments, Id, watch, null, null, null)
            : new(Deployments, Id, watch, NullIfEmpty(Host), NullIfEmpty(Stage), NullIfEmpty(Q));
    }

    private async Task WatchAsync(DeploymentWatch watch, CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                await watch.WaitAsync(cancellationToken);
                await InvokeAsync(() => UpdateAsync(watch, cancellationToken));
                if (_snapshot is not null)
                {
                    await Task.Delay(RenderInterval, Time, cancellationToken);
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The user left the page.
        }
        catch (ObjectDisposedException)
        {
            // The circuit was closed.
        }
        catch (Exception e)
        {
            await DispatchExceptionAsync(e);
        }
    }

    private async Task UpdateAsync(DeploymentWatch watch, CancellationToken cancellationToken)
    {
        if (_snapshot != watch.Snapshot)
        {
            var first = _snapshot is null;
            (_snapshot, _now) = (watch.Snapshot, Time.GetUtcNow());
            _grid = _snapshot is null ? DeploymentGrid.Empty : DeploymentGrid.Of(_snapshot);
            if (first && _snapshot is not null)
            {
                _isSimulator = (await Clusters.FindAsync(_snapshot.Deployment.ClusterId, cancellationToken))?.Spec.IsSimulator == true;
            }
        }

        await _tail!.PullAsync(cancellationToken);
        StateHasChanged();
    }

    private Task LoadOlderAsync() => _tail!.LoadOlderAsync(Leaving);

    private void ShowCell((string? Host, string? Stage) cell) => Filter((cell.Host, cell.Stage, Q));

    private void Filter((string? Host, string? Stage, string? Search) filter)
    {
        var query = new Dictionary<string, object?>
        {
            ["host"] = NullIfEmpty(filter.Host),
            ["stage"] = NullIfEmpty(filter.Stage),
            ["q"] = NullIfEmpty(filter.Search),
        };
        Navigation.NavigateTo(Navigation.GetUriWithQueryParameters(query), replace: true);
    }

    private string StillRunning =>
        _grid.Running.Count == 0
            ? "nothing"
            : string.Join(
                "; ",
                _grid.Running.GroupBy(c => c.Stage.Title).Select(g => $"{g.Key} on {Show.Hosts(g.Select(c => c.Host.HostName))}")
            );

    private Task RetryAsync() => DoAsync(async () => await Deployments.RetryAsync(Id, null, CancellationToken.None));

    private Task RetryHostAsync(ClusterMember host) =>
        DoAsync(async () => await Deployments.RetryAsync(Id, host.HostId, CancellationToken.None));

    private Task ApproveAsync() => DoAsync(async () => await Deployments.ApproveAsync(Id, CancellationToken.None));

    private async Task StartNowAsync()
    {
        var isApproved = _snapshot!.Plan.Start is not { NeedsApproval: true } || _snapshot.Request(RequestKind.Approve) is not null;
        await Dialogs.ConfirmAsync(
            "Start outside of the maintenance window?",
            "Start now",
            async () => await Deployments.StartNowAsync(Id, CancellationToken.None),
            null,
            "The deployment no longer waits for its maintenance window." + (isApproved ? "" : " It still needs its approval.")
        );
    }

    private async Task SkipAsync(ClusterMember host) =>
        await Dialogs.ConfirmAsync(
            $"Skip {host.HostName}?",
            "Skip host",
            async () => await Deployments.SkipAsync(Id, host.HostId, CancellationToken.None),
            null,
            $"The deployment continues without {host.HostName}, and lists it as skipped.",
            _grid.RemainsWhenSkipped(host)
                    ? "It stays a node of the cluster. If its drain had started, it is cordoned: uncordon it on the cluster's page."
                : _grid.IsLeaving(host)
                    ? "It is no longer a node of the cluster, and is listed there as not cleaned. Its pods stop when you clean it."
                : "Changes made on it so far stay. A command that still runs there is not stopped."
        );

    private async Task TakeOverAsync(ClusterMember host) =>
        await Dialogs.ConfirmAsync(
            $"Take over {host.HostName}?",
            "Take over",
            async () => await Deployments.TakeOverAsync(Id, host.HostId, CancellationToken.None),
            host.HostName,
            $"Another panel or cluster has claimed {host.HostName}. If that panel still runs, it can no longer change this host.",
            "Nothing is removed: a host that still has that cluster's Kubernetes is refused anyway. "
                + "The previous claim is kept on the host, and your name in the log."
        );

    private async Task CancelAsync() =>
        await Dialogs.ConfirmAsync(
            "Stop this deployment?",
            "Stop deployment",
            async () => await Deployments.CancelAsync(Id, CancellationToken.None),
            null,
            "No new steps start. Commands that already run on hosts finish.",
            "Use Resume to continue later."
        );

    private async Task StopAsync() =>
        await Dialogs.ConfirmAsync(
            "Stop the commands on the hosts?",
            "Stop commands",
            async () => await Deployments.StopAsync(Id, CancellationToken.None),
            null,
            $"Stopped immediately: {StillRunning}.",
            "Resume detects an interrupted kubeadm command, undoes it and runs it again."
        );

    private async Task DoAsync(Func<Task> action)
    {
        if (_busy)
        {
            return;
        }

        (_busy, _error) = (true, null);
        try
        {
            await action();
        }
        catch (RefusedException e)
        {
            _error = e.Reason.ToString();
        }
        finally
        {
            _busy = false;
        }
    }

    private static string? NullIfEmpty(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
