using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Components.Pages.Deployments.Log;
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
    private LogFilter _filter = new(Guid.Empty);
    private long? _line;
    private long? _failureLine;
    private LogPanel? _log;
    private DateTimeOffset _now;
    private Cluster? _cluster;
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

    /// <summary>The number of the line that the log opens at, or null. A text, because an invalid number must not end the page.</summary>
    [SupplyParameterFromQuery]
    public string? Line { get; set; }

    private IReadOnlyList<Crumb> Crumbs =>
        _snapshot is null
            ? [new(T("Clusters"), "/clusters")]
            : [new(T("Clusters"), "/clusters"), new(_snapshot.Deployment.ClusterName, $"/clusters/{_snapshot.Deployment.ClusterId}")];

    private string Title => _snapshot!.Deployment.Kind.Text(_snapshot.Deployment.ClusterName).ToString();

    private bool IsOutdatedRestore => UnfinishedRestores.IsOutdated(_snapshot!.Deployment, _snapshot.Attempts);

    private static string Unreadable =>
        T("The panel cannot read this deployment at the moment and keeps trying. The data shown may be outdated.");

    public override void Dispose()
    {
        base.Dispose();
        _watch?.Dispose();
    }

    protected override async Task OnParametersSetAsync()
    {
        var isOther = _watch is null || _filter.DeploymentId != Id;
        if (isOther)
        {
            _watch?.Dispose();
            (_watch, _snapshot, _failureLine) = (Feed.Watch(Id), null, null);
        }

        await ReadLogAsync();
        if (isOther)
        {
            _ = WatchAsync(_watch!, Leaving);
        }
    }

    private Task ReadLogAsync()
    {
        var (filter, line) = (_filter, _line);
        _filter = new(Id, NullIfEmpty(Host), NullIfEmpty(Stage), NullIfEmpty(Q));
        _line =
            long.TryParse(Line, CultureInfo.InvariantCulture, out var number) && number > 0 ? number
            : _filter == new LogFilter(Id) ? _failureLine
            : null;
        if (_tail is null || filter != _filter || (line != _line && !_tail.Lines.Any(l => l.Sequence == _line)))
        {
            _tail = NewTail(_watch!);
        }

        return _tail.PullAsync(Leaving);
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
            : new(Deployments, Id, watch, _filter.Host, _filter.Stage, _filter.Search) { Around = _line };
    }

    // The page waits for the feed and is not called by it, so that it renders in its own reader's language and time zone.
    private async Task WatchAsync(DeploymentWatch watch, CancellationToken cancellationToken)
    {
        try
        {
            while (watch == _watch)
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
        if (watch == _watch && _snapshot != watch.Snapshot)
        {
            var before = _snapshot?.Deployment;
            (_snapshot, _now) = (watch.Snapshot, Time.GetUtcNow());
            _grid = _snapshot is null ? DeploymentGrid.Empty : DeploymentGrid.Of(_snapshot);
            if (_snapshot?.Deployment is { } deployment && (before?.Status != deployment.Status || before.EndedAt != deployment.EndedAt))
            {
                _cluster = await Clusters.FindAsync(deployment.ClusterId, cancellationToken);
                _failureLine =
                    deployment.Status == DeploymentStatus.Failed && _grid.Failed is [var cell, ..] ? await LineOfAsync(cell) : null;
            }
        }

        await ReadLogAsync();
        StateHasChanged();
    }

    // The last line of a failed attempt says why.
    private async Task<long?> LineOfAsync(GridCell cell)
    {
        var query = new LogQuery(0, 1)
        {
            Before = long.MaxValue,
            Host = cell.Host.HostName,
            Stage = cell.Stage.Key,
        };
        return await Deployments.ReadLogAsync(Id, query, Leaving) is [var line] ? line.Sequence : null;
    }

    private async Task ShowFailureAsync(GridCell cell)
    {
        if (await LineOfAsync(cell) is { } line)
        {
            _log?.Reveal(line);
            Navigation.NavigateTo(new LogFilter(Id, cell.Host.HostName, cell.Stage.Key).Address(line));
        }
    }

    private void ShowCell((string? Host, string? Stage) cell) => Navigation.NavigateTo(_filter.Only(cell.Host, cell.Stage));

    private string StillRunning =>
        _grid.Running.Count == 0
            ? T("nothing")
            : string.Join(
                "; ",
                _grid.Running.GroupBy(c => c.Stage.Title).Select(g => T("{0} on {1}", g.Key, Show.Hosts(g.Select(c => c.Host.HostName))))
            );

    private Task RetryAsync() => DoAsync(async () => await Deployments.RetryAsync(Id, null, CancellationToken.None));

    private Task RetryHostAsync(ClusterMember host) =>
        DoAsync(async () => await Deployments.RetryAsync(Id, host.HostId, CancellationToken.None));

    private Task ApproveAsync() => DoAsync(async () => await Deployments.ApproveAsync(Id, CancellationToken.None));

    private async Task StartNowAsync()
    {
        var isApproved = _snapshot!.Plan.Start is not { NeedsApproval: true } || _snapshot.Request(RequestKind.Approve) is not null;
        await Dialogs.ConfirmAsync(
            T("Start outside of the maintenance window?"),
            T("Start now"),
            async () => await Deployments.StartNowAsync(Id, CancellationToken.None),
            null,
            isApproved
                ? T("The deployment no longer waits for its maintenance window.")
                : T("The deployment no longer waits for its maintenance window. It still needs its approval.")
        );
    }

    private async Task SkipAsync(ClusterMember host) =>
        await Dialogs.ConfirmAsync(
            T("Skip {0}?", Show.Host(host.HostName)),
            T("Skip host"),
            async () => await Deployments.SkipAsync(Id, host.HostId, CancellationToken.None),
            null,
            T("The deployment continues without {0}, and lists it as skipped.", Show.Host(host.HostName)),
            _grid.RemainsWhenSkipped(host)
                    ? T("It stays a node of the cluster. If its drain had started, it is cordoned: uncordon it on the cluster's page.")
                : _grid.IsLeaving(host)
                    ? T("It is no longer a node of the cluster, and is listed there as not cleaned. Its pods stop when you clean it.")
                : T("Changes made on it so far stay. A command that still runs there is not stopped.")
        );

    private async Task TakeOverAsync(ClusterMember host) =>
        await Dialogs.ConfirmAsync(
            T("Take over {0}?", Show.Host(host.HostName)),
            T("Take over"),
            async () => await Deployments.TakeOverAsync(Id, host.HostId, CancellationToken.None),
            Show.Host(host.HostName),
            T(
                "Another panel or cluster has claimed {0}. If that panel still runs, it can no longer change this host.",
                Show.Host(host.HostName)
            ),
            T(
                "Nothing is removed: a host that still has that cluster's Kubernetes is refused anyway. The previous claim is kept "
                    + "on the host, and your name in the log."
            )
        );

    private async Task CancelAsync() =>
        await Dialogs.ConfirmAsync(
            T("Stop this deployment?"),
            T("Stop deployment"),
            async () => await Deployments.CancelAsync(Id, CancellationToken.None),
            null,
            T("No new steps start. Commands that already run on hosts finish."),
            T("Use Resume to continue later.")
        );

    private async Task StopAsync() =>
        await Dialogs.ConfirmAsync(
            T("Stop the commands on the hosts?"),
            T("Stop commands"),
            async () => await Deployments.StopAsync(Id, CancellationToken.None),
            null,
            T("Stopped immediately: {0}.", StillRunning),
            T("Resume detects an interrupted kubeadm command, undoes it and runs it again.")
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
            // The deployment continues, so its log follows again.
            if (Line is not null)
            {
                Navigation.NavigateTo(new LogFilter(Id).Address());
            }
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
