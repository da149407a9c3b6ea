using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.ProtectedBrowserStorage;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class CreateClusterPage
{
    private const int NodesIndex = 1;
    private const int NetworkIndex = 2;
    private const int PreflightIndex = 3;
    private const int PlanIndex = 4;

    // More free hosts are a stock for several clusters.
    private const int MaxProposed = 10;

    private static readonly string?[] StepNames = [null, "nodes", "network", "preflight", "plan"];
    private CreateClusterModel _model = new();
    private DraftStore? _drafts;
    private int? _stepOfUrl;
    private bool _returnsToPlan;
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
    public required TimeProvider Time { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required ProtectedSessionStorage Storage { get; init; }

    [CascadingParameter]
    public required Task<AuthenticationState> Authentication { get; set; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [SupplyParameterFromQuery]
    public string? Step { get; set; }

    private static IReadOnlyList<Crumb> Crumbs => [new(T("Clusters"), "/clusters")];

    private static string[] Titles =>
        [T("Name and package"), T("Masters and workers"), T("Network and certificates"), T("Preflight"), T("Plan")];

    private string NextText =>
        _step switch
        {
            NodesIndex when _model.ToBuild is { BuildId: null } => T("Build package and continue"),
            NetworkIndex => T("Run preflight"),
            PreflightIndex => T("Review plan"),
            PlanIndex => _busy ? T("Starting…") : T("Create cluster"),
            _ => T("Next"),
        };

    private string? Hint =>
        _step switch
        {
            _ when _model.Errors is { Any: true, General: null } => T("Correct the entries and try again."),
            NodesIndex when _model.Request.MasterHostIds.Count == 0 => T("Choose at least one master."),
            NodesIndex => T("Check the role of each host."),
            NetworkIndex when _model.ToBuild is not null => T("The wizard continues when the package is ready."),
            PreflightIndex when _model.Preflight is null => T("All hosts must pass, and you must accept any warnings."),
            PlanIndex when _model is { Preview: not null, CanCreate: false } => T("Confirm the addresses above."),
            _ => null,
        };

    private bool CanContinue =>
        _step switch
        {
            NetworkIndex => _model.ToBuild is null,
            PreflightIndex => _model.Preflight?.Passed == true,
            PlanIndex => !_busy && _model.CanCreate,
            _ => true,
        };

    protected override async Task OnInitializedAsync()
    {
        var drafts = new DraftStore(Storage, (await Authentication).User.Identity?.Name);
        _model = await NewModelAsync();
        if (HostList.ValidPart(Navigation.HistoryEntryState ?? "") is { HasOnlyHosts: false } list)
        {
            // Without the list in the history, a return to this page finds the draft.
            _model.Use(list);
            Navigation.NavigateTo(Navigation.Uri, replace: true);
        }
        else
        {
            (await drafts.ReadAsync())?.Restore(_model);
        }

        _model.OfferHosts(MaxProposed);
        _drafts = drafts;
    }

    protected override async Task OnParametersSetAsync()
    {
        var wanted = Math.Max(0, Array.IndexOf(StepNames, Step));
        if (_drafts is not null && wanted != _stepOfUrl)
        {
            _stepOfUrl = wanted;
            if (wanted != _step)
            {
                await MoveAsync(wanted, replace: true);
            }

            _loaded = true;
        }
    }

    protected override Task OnAfterRenderAsync(bool firstRender) => _drafts?.SaveAsync(_model) ?? Task.CompletedTask;

    private async Task<CreateClusterModel> NewModelAsync()
    {
        var model = new CreateClusterModel
        {
            Packages = await Packages.ListAsync(Leaving),
            ClusterOfHost = Cluster.ByHost(await Clusters.ListAsync(Leaving)),
        };
        model.SetHosts(await Hosts.ListAsync(Leaving));

        // A package that cannot be used is selected only if there is no other one, and the page says why.
        var usable = model.Packages.Where(p => p.Obstacle is null).ToList();
        model.ChoosePackage((usable.Count > 0 ? usable : model.Packages) is [var only] ? only.Id : null);
        model.ToBuild = model.Packages.Count == 0 ? new(ProposedVersion.For(BuildRequest.Calico, Time)) : null;
        return model;
    }

    private async Task StartOverAsync()
    {
        var effect = T("The wizard starts again. Hosts, credentials and packages that you have added stay in the panel.");
        if (await Dialogs.ConfirmAsync(T("Discard the draft?"), T("Discard"), () => _drafts!.DiscardAsync(_model), null, effect))
        {
            _model = await NewModelAsync();
            _model.OfferHosts(MaxProposed);
            await MoveAsync(0);
        }
    }

    private void ClearErrors() => _model.Errors.Clear();

    private Task OnReportAsync(PreflightReport? report)
    {
        _model.Preflight = _step >= PreflightIndex ? report : null;
        return _returnsToPlan && report is { Passed: true } ? MoveAsync(PlanIndex, replace: true) : Task.CompletedTask;
    }

    // The button of the next step appears in the same place. A double click must not start a plan that nobody has read.
    private Task ClickAsync(MouseEventArgs? click) => click?.Detail > 1 ? Task.CompletedTask : ContinueAsync();

    private async Task ContinueAsync()
    {
        if (_step == PlanIndex)
        {
            await StartAsync();
        }
        else if (!_busy && CanContinue)
        {
            // To continue from here is to do without what the draft has omitted, unless the step is refused.
            var (from, omitted) = (_step, _model.Omitted);
            _model.Omitted = _step == NetworkIndex ? Omitted.None : omitted;
            _busy = true;
            await MoveAsync(_step + 1);
            _model.Omitted = _step == from ? omitted : _model.Omitted;
            _busy = false;
        }
    }

    // Back is always possible. Forward, also by URL, ends at the first step that is incomplete.
    private async Task MoveAsync(int wanted, bool replace = false)
    {
        ClearErrors();
        var start = (_step, _stepOfUrl);
        var reached = wanted > _step ? await ReachableAsync(wanted) : wanted;
        if (start != (_step, _stepOfUrl) || Leaving.IsCancellationRequested)
        {
            // The user has gone elsewhere in the meantime.
            return;
        }

        _returnsToPlan = wanted == PlanIndex && reached == PreflightIndex && _step < PreflightIndex;
        _step = reached;
        _model.Preflight = _step < PreflightIndex ? null : _model.Preflight;

        // The browser reports a new URL back. If that came after the end of preflight, it would lead away from the plan again.
        if (_step != _stepOfUrl && !_returnsToPlan)
        {
            Navigation.NavigateTo(Navigation.GetUriWithQueryParameter("step", StepNames[_step]), replace: replace);
        }
    }

    private async Task<int> ReachableAsync(int wanted)
    {
        var limit = _model switch
        {
            { Intake: not null } or { Request.MasterHostIds: [] } => NodesIndex,
            { ToBuild: not null } or { Omitted: not Omitted.None } => NetworkIndex,
            { Preflight.Passed: true } => PlanIndex,
            _ => PreflightIndex,
        };
        try
        {
            _model.Preview = await PreviewAsync();
        }
        catch (InvalidInputException e)
        {
            _model.Preview = null;
            var errors = e.Errors.Where(f => f.Field != "package" || _model.ToBuild is null).ToList();
            for (var step = _step; step < wanted && step <= limit; step++)
            {
                if (!_model.Accept(errors, step))
                {
                    return step;
                }
            }
        }

        return Math.Min(wanted, limit);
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
            var deployment = await Deployments.StartAsync(_model.Request, _model.Preview!.Hash, _model.Schedule, CancellationToken.None);
            await _drafts!.DiscardAsync(_model);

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
