using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class CreateClusterPage
{
    private const int PreflightIndex = 3;
    private const int LastStep = 4;
    private static readonly IReadOnlyList<Crumb> Crumbs = [new("Clusters", "/clusters")];
    private readonly CreateClusterModel _model = new();
    private int _step;
    private bool _loaded;
    private bool _busy;

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required PackageService Packages { get; init; }

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required BackupService Backups { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    private string NextText =>
        _step switch
        {
            PreflightIndex - 1 => "Run preflight",
            PreflightIndex => "Review plan",
            _ => "Next",
        };

    private bool CanContinue =>
        !_busy
        && _step switch
        {
            PreflightIndex => _model.Preflight?.Passed == true,
            LastStep => _model.CanCreate,
            _ => true,
        };

    protected override async Task OnInitializedAsync()
    {
        _model.SetHosts(await Hosts.ListAsync(Leaving));
        _model.Packages = await Packages.ListAsync(Leaving);
        _model.Clusters = await Clusters.ListAsync(Leaving);

        // A package that cannot be used is selected only if there is no other one, and the page says why.
        var usable = _model.Packages.Where(p => p.Obstacle is null).ToList();
        _model.ChooseNetwork((usable.Count > 0 ? usable : _model.Packages) is [var only] ? only.Id : null, null);
        if (HostList.ValidPart(Navigation.HistoryEntryState ?? "") is { HasOnlyHosts: false } list)
        {
            _model.Use(list);
        }

        _loaded = true;
    }

    private void OnReport(PreflightReport? report) => _model.Preflight = report;

    private void DiscardResults() => (_model.Preflight, _model.Preview) = (null, null);

    // Back is always possible. Forward is possible one step at a time, and only if Core accepts the fields.
    private async Task OnInteractionAsync(StepperInteractionEventArgs args)
    {
        if (args.Action == StepAction.Activate && args.StepIndex <= _step)
        {
            _model.Errors.Clear();
            return;
        }

        args.Cancel = args.Action != StepAction.Complete || !await CompleteAsync();
    }

    private async Task<bool> CompleteAsync()
    {
        // A second click may arrive before the first one is handled.
        if (_busy || !CanContinue || _step >= LastStep)
        {
            return false;
        }

        _busy = true;
        try
        {
            _model.Preview = await PreviewAsync();
            return _step < LastStep - 1 || _model.Preview is not null;
        }
        catch (InvalidInputException e)
        {
            return _model.Accept(e.Errors, _step);
        }
        finally
        {
            _busy = false;
        }
    }

    private async Task<PlanPreview> PreviewAsync()
    {
        _model.Errors.Clear();
        return await Deployments.PreviewAsync(_model.Request, Leaving);
    }

    private async Task StartAsync()
    {
        if (_busy || !_model.CanCreate)
        {
            return;
        }

        _busy = true;
        try
        {
            var deployment = await Deployments.StartAsync(_model.Request, _model.Preview!.Hash, CancellationToken.None);
            if (_model.Schedule(Time) is { } schedule)
            {
                await Backups.SaveScheduleAsync(schedule, CancellationToken.None);
            }

            // Stays busy, because the user leaves the page.
            Navigation.NavigateTo($"/deployments/{deployment.Id}");
        }
        catch (RefusedException e)
        {
            await ShowAgainAsync(e.Reason.ToString());
        }
        catch (InvalidInputException e)
        {
            await ShowAgainAsync(e.Reason.ToString());
        }
    }

    // The approved plan is outdated. The page shows the current one, which needs a new approval.
    private async Task ShowAgainAsync(string message)
    {
        try
        {
            _model.Preview = await PreviewAsync();
        }
        catch (InvalidInputException)
        {
            _model.Preview = null;
        }

        _model.Errors.SetGeneral(message);
        _busy = false;
    }
}
