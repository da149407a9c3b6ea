using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace ClusterPanel.Web.Components.Pages.Hosts;

public sealed partial class KeyApproval
{
    // A table of thousands of hosts takes a while to draw.
    private static readonly TimeSpan RefreshPause = TimeSpan.FromMilliseconds(200);

    private string? _knownHosts;
    private string? _knownHostsError;
    private bool _isRefreshDue;

    [Inject]
    internal HostService Service { get; init; } = default!;

    [Inject]
    public required TimeProvider Time { get; init; }

    [Parameter, EditorRequired]
    public required IReadOnlyList<KeyRow> Rows { get; set; }

    /// <summary>Called when rows have reached another stage.</summary>
    [Parameter]
    public EventCallback OnChanged { get; set; }

    internal static string Progress(IReadOnlyList<KeyRow> rows) =>
        (rows.Count(r => r.Stage == KeyStage.Done), rows.Count(r => r.Stage is KeyStage.Failed or KeyStage.NoKey)) switch
        {
            (var done, 0) => T("{0} of {1} done", done, rows.Count),
            var (done, failed) => T("{0} of {1} done, {2} failed", done, rows.Count, failed),
        };

    internal static string ApproveAll(IReadOnlyList<KeyRow> rows) =>
        rows.Count(r => r.Stage == KeyStage.Ready) is > 0 and var ready ? T("Approve all {0}", ready) : T("Approve all");

    private static string KnownHostsHint =>
        T("~/.ssh/known_hosts of a computer that knows these hosts, or the output of ssh-keyscan from a network you trust.");

    protected override void OnInitialized() => _ = ReadAsync(Rows);

    private Task ReadAsync(IReadOnlyList<KeyRow> rows)
    {
        foreach (var row in rows)
        {
            row.Stage = row.Host.TrustedKey is null ? KeyStage.ReadingKey : KeyStage.ReadingFacts;
        }

        return EachAsync(rows, async row =>
        {
            if (row.Host.TrustedKey is not null)
            {
                return await LogInAsync(row);
            }

            var host = await Service.ReadKeyAsync(row.Host.Id, Leaving);
            return () =>
                (row.Host, row.Stage) = (host, host.SeenKey is null || host.LastError is not null ? KeyStage.NoKey : KeyStage.Ready);
        });
    }

    internal Task ApproveAsync(IReadOnlyList<KeyRow> rows)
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
            _knownHostsError = problem.Reason.ToString();
        }
    }

    private async Task ApproveKnownAsync()
    {
        _knownHostsError = null;
        var waiting = Rows.Where(r => r.Stage is KeyStage.Ready or KeyStage.NoKey).ToDictionary(r => r.Host.Id);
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
            await OnChanged.InvokeAsync();
        }
        catch (OperationCanceledException)
        {
            // The user has left.
        }
    }
}
