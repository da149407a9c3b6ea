using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

public sealed partial class ApproveKeysDialog
{
    private const string KnownHostsHint =
        "~/.ssh/known_hosts of a computer that knows these hosts, or the output of ssh-keyscan from a network you trust.";

    // A table of thousands of hosts takes a while to draw.
    private static readonly TimeSpan RefreshPause = TimeSpan.FromMilliseconds(200);

    private List<KeyRow> _rows = [];
    private string? _knownHosts;
    private string? _knownHostsError;
    private bool _isRefreshDue;

    [Inject]
    internal HostService Service { get; init; } = default!;

    [Inject]
    public required TimeProvider Time { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    /// <summary>The hosts whose keys need approval.</summary>
    [Parameter]
    public IReadOnlyList<Host> Hosts { get; set; } = [];

    private IReadOnlyList<KeyRow> Ready => [.. _rows.Where(r => r.Stage == KeyStage.Ready)];

    private string Progress
    {
        get
        {
            var (done, failed) = (Count(KeyStage.Done), Count(KeyStage.Failed) + Count(KeyStage.NoKey));
            return $"{done} of {_rows.Count} done" + (failed > 0 ? $", {failed} failed" : "");
        }
    }

    protected override void OnInitialized()
    {
        _rows = [.. Hosts.Select(h => new KeyRow(h))];
        _ = ReadAsync(_rows);
    }

    private int Count(KeyStage stage) => _rows.Count(r => r.Stage == stage);

    private void Close() => Dialog.Close();

    private Task ReadAsync(IReadOnlyList<KeyRow> rows)
    {
        foreach (var row in rows)
        {
            row.Stage = KeyStage.ReadingKey;
        }

        return EachAsync(rows, async row =>
        {
            var host = await Service.ReadKeyAsync(row.Host.Id, Leaving);
            return () =>
                (row.Host, row.Stage) = (host, host.SeenKey is null || host.LastError is not null ? KeyStage.NoKey : KeyStage.Ready);
        });
    }

    private Task ApproveAsync(IReadOnlyList<KeyRow> rows)
    {
        // A second click finds no row that is ready.
        var chosen = rows.Where(r => r.Stage == KeyStage.Ready).ToList();
        chosen.ForEach(r => r.Stage = KeyStage.ReadingFacts);
        return EachAsync(chosen, async row =>
        {
            await Service.TrustAsync(row.Host.Id, row.Host.SeenKey!.Fingerprint, false, Leaving);
            return await LogInAsync(row);
        });
    }

    private async Task<Action> LogInAsync(KeyRow row)
    {
        var host = await Service.ProbeAsync(row.Host.Id, Leaving);
        return () => (row.Host, row.Stage) = (host, host.LastError is null ? KeyStage.Done : KeyStage.Failed);
    }

    private async Task ReadFileAsync(InputFileChangeEventArgs e)
    {
        if (e.FileCount == 0)
        {
            return;
        }

        _knownHostsError = null;
        try
        {
            _knownHosts = await HostListFile.ReadAsync(e.File);
        }
        catch (InvalidInputException problem)
        {
            _knownHostsError = problem.Message;
        }
    }

    private async Task ApproveKnownAsync()
    {
        _knownHostsError = null;
        var waiting = _rows.Where(r => r.Stage is KeyStage.Ready or KeyStage.NoKey).ToDictionary(r => r.Host.Id);
        try
        {
            var results = await Service.ApproveKnownAsync(_knownHosts ?? "", waiting.Keys, Leaving);
            foreach (var (host, problem) in results)
            {
                var row = waiting[host.Id];
                (row.Host, row.Problem) = (host, problem?.ToString());
                row.Stage = problem is null ? KeyStage.ReadingFacts : row.Stage;
            }
        }
        catch (Exception e) when (e is InvalidInputException or RefusedException)
        {
            _knownHostsError = e.Reason.ToString();
        }

        StateHasChanged();
        await EachAsync([.. waiting.Values.Where(r => r.Stage == KeyStage.ReadingFacts)], LogInAsync);
    }

    private Task EachAsync(IReadOnlyList<KeyRow> rows, Func<KeyRow, Task<Action>> work)
    {
        var byHost = rows.ToDictionary(r => r.Host.Id);
        return HostBatch.RunAsync(
            [.. rows.Select(r => r.Host)],
            async host =>
            {
                var row = byHost[host.Id];
                Action outcome;
                try
                {
                    row.Problem = null;
                    outcome = await work(row);
                }
                catch (RefusedException e)
                {
                    outcome = () => (row.Stage, row.Problem) = (KeyStage.Failed, e.Reason.ToString());
                }

                await InvokeAsync(() =>
                {
                    outcome();
                    _ = RefreshSoonAsync();
                });
            },
            Leaving
        );
    }

    // Shows the outcome of many hosts at once.
    private async Task RefreshSoonAsync()
    {
        if (_isRefreshDue || Leaving.IsCancellationRequested)
        {
            return;
        }

        _isRefreshDue = true;
        try
        {
            await Task.Delay(RefreshPause, Time, Leaving);
            _isRefreshDue = false;
            StateHasChanged();
        }
        catch (OperationCanceledException)
        {
            // The dialog was closed.
        }
    }
}
