using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class PreflightStep
{
    // More columns with measured values do not fit on a screen.
    private const int MaxColumns = 6;

    // A table of hundreds of hosts takes a while to draw.
    private static readonly TimeSpan RefreshPause = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<Guid, PreflightRow> _rows = [];
    private PreflightReport? _report;
    private string? _problem;
    private bool _running;
    private bool _isRefreshDue;

    [Inject]
    public required PreflightService Preflight { get; init; }

    [Inject]
    public required ClusterResolver Resolver { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    [Parameter, EditorRequired]
    public required CreateClusterModel Model { get; set; }

    /// <summary>
    /// Called with the report when all hosts have passed and the user has accepted the warnings, and with null when this no longer holds.
    /// </summary>
    [Parameter]
    public EventCallback<PreflightReport?> OnReport { get; set; }

    private IReadOnlyList<(Guid Id, string Name)> Hosts { get; set; } = [];

    // Green only without warnings, because some of them mean that a part of the cluster will not work.
    private (Verdict Verdict, string Text) Outcome =>
        _report!.HostWarnings.Count() switch
        {
            _ when !_report.Passed => (Verdict.Failed, T("Some checks failed. Fix the issues and check again.")),
            0 => (Verdict.Ok, T("All hosts passed.")),
            1 => (Verdict.Warning, T("No check failed, but there is 1 warning.")),
            var warnings => (Verdict.Warning, T("No check failed, but there are {0} warnings.", warnings)),
        };

    private bool IsAccepted => _report?.NotAccepted(Model.AcceptedCodes).Any() == false;

    // Runs whenever the step is shown, because the user may have gone back and changed anything.
    protected override Task OnInitializedAsync()
    {
        var names = Model.Inventory.ToDictionary(h => h.Id, h => h.Name);
        Hosts = [.. Model.Request.MasterHostIds.Concat(Model.Request.WorkerHostIds).Select(id => (id, names.GetValueOrDefault(id, "?")))];
        return CheckAsync(null);
    }

    // Reads only these hosts, or all.
    private async Task CheckAsync(IReadOnlyCollection<Guid>? hostIds)
    {
        if (_running)
        {
            return;
        }

        var earlier = hostIds is null ? null : _report;
        (_running, _report, _problem) = (true, null, null);
        foreach (var id in earlier is null ? [.. _rows.Keys] : hostIds!)
        {
            _rows.Remove(id);
        }

        await OnReport.InvokeAsync(null);
        var token = Leaving;
        try
        {
            await Resolver.ChoosePackageAsync(Model.Request, token);
            var report = earlier is null
                ? await Preflight.RunAsync(Model.Request, OnRow, token)
                : await Preflight.CheckAgainAsync(Model.Request, earlier, hostIds!, OnRow, token);
            await ShowAsync(report);
        }
        catch (Exception e) when (e is InvalidInputException or ConflictException)
        {
            _problem = e.Reason.ToString();
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
            // The user left the step.
        }
        finally
        {
            _running = false;
        }
    }

    private Task ShowAsync(PreflightReport report)
    {
        _report = report;
        _rows.Clear();
        foreach (var row in report.Rows)
        {
            _rows.Add(row.HostId, row);
        }

        // Some of the accepted warnings may not exist any more.
        return AcceptAsync(IsAccepted);
    }

    private Task AcceptAsync(bool accepted)
    {
        var report = accepted ? _report : null;
        Model.AcceptedCodes = [.. report?.HostWarnings.Select(w => w.Code) ?? []];
        Model.Request.AcceptedWarnings = [.. report?.Warnings ?? []];
        return OnReport.InvokeAsync(report is { Passed: true } ? report : null);
    }

    private Task FixAsync(PreflightIssue issue) =>
        ChangeAsync(issue.Check, [.. issue.Rows.Select(r => new HostToFix(r.HostId, r.HostName, r[issue.Check.Key].Commands))]);

    private Task UndoAsync(Check check) =>
        ChangeAsync(check, [.. _rows.Values.Where(r => r.Fixed.Contains(check)).Select(r => new HostToFix(r.HostId, r.HostName, []))]);

    private async Task ChangeAsync(Check check, IReadOnlyList<HostToFix> hosts)
    {
        var parameters = new DialogParameters<FixHostsDialog> { { d => d.Check, check }, { d => d.Hosts, hosts } };
        var dialog = await Dialogs.ShowAsync<FixHostsDialog>(
            hosts.All(h => h.Fixes.Count == 0) ? T("Undo the fix: {0}", check.Title) : T("Fix: {0}", check.Title),
            parameters,
            new DialogOptions { MaxWidth = MaxWidth.Medium, FullWidth = true }
        );
        if (await dialog.Result is { Canceled: false })
        {
            await CheckAsync([.. hosts.Select(h => h.Id)]);
        }
    }

    private void OnRow(PreflightRow row) =>
        _ = InvokeAsync(() =>
        {
            // The complete report contains every row, so a late row is ignored.
            if (!Leaving.IsCancellationRequested && _running)
            {
                _rows[row.HostId] = row;
                _ = RefreshSoonAsync();
            }
        });

    // Shows the results of many hosts at once.
    private async Task RefreshSoonAsync()
    {
        if (_isRefreshDue)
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
            // The user left the step.
        }
    }
}
