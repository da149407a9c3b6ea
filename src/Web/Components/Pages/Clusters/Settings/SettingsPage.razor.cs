using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class SettingsPage
{
    private static string Lead =>
        T("The plan shows the difference and what restarts. Masters change one at a time, and roll back if a component does not start.");

    private readonly FieldErrors _errors = new();
    private ClusterSettings _loaded = new();
    private ClusterSettings _settings = new();
    private IReadOnlyList<string> _reverted = [];
    private ChangeSettings? _change;
    private Deployment? _stopped;
    private Message? _refusal;
    private string _changedMeanwhile = "";
    private bool _mayChange;
    private int _loads;

    [Inject]
    public required DeploymentService Deployments { get; init; }

    [CascadingParameter]
    public required Task<AuthenticationState> Authentication { get; set; }

    /// <summary>ID of an edit by hand. The page then begins with the plan that keeps it.</summary>
    [SupplyParameterFromQuery]
    public string? Keep { get; set; }

    /// <summary>ID of an edit by hand. The page then begins with the plan that undoes it.</summary>
    [SupplyParameterFromQuery]
    public string? Revert { get; set; }

    /// <summary>True to begin with the plan that hardens the cluster, and encrypts its Secrets.</summary>
    [SupplyParameterFromQuery]
    public bool Harden { get; set; }

    protected override void OnLoaded()
    {
        (_loaded, _settings, _changedMeanwhile, _stopped) = (Cluster.Spec, Cluster.Spec, "", null);
        _loads++;
    }

    protected override async Task OnLoadedAsync()
    {
        _mayChange = OperatorRoles.Names.Split(',', StringSplitOptions.TrimEntries).Any((await Authentication).User.IsInRole);
        _reverted = Revert is null ? [] : [Revert];
        if (_mayChange && Harden)
        {
            _settings = HardeningProfile.Choose(_settings, _settings.Hardening?.Level ?? HardeningLevel.Standard) with
            {
                EncryptsSecrets = true,
            };
        }

        _change = _mayChange && (Harden || (Keep ?? Revert) is not null) ? NewChange() : null;
        var newest = await Deployments.ListAsync(Id, 1, Leaving);
        _stopped = _mayChange && newest is [{ Kind: DeploymentKind.ChangeSettings, CanRetry: true } stopped] ? stopped : null;
    }

    // To correct one value, the user need not enter all others again.
    private async Task LoadAsync(Deployment stopped)
    {
        (_settings, _stopped) = ((await Deployments.ReadPlanAsync(stopped.Id, Leaving)).Spec, null);
        _loads++;
    }

    private ChangeSettings NewChange() => new(Id, _settings) { Revert = _reverted, Revision = SettingsDifference.Revision(_loaded) };

    private async Task ReviewAsync()
    {
        await ReadClusterAsync();
        _errors.Clear();
        (_refusal, _changedMeanwhile) = (null, SettingsDifference.Of(_loaded, Cluster.Spec));
        _change = _changedMeanwhile.Length == 0 ? NewChange() : null;
    }

    private void SetReverted(IReadOnlyList<string> ids)
    {
        _reverted = ids;
        _change = _change is null ? null : NewChange();
    }

    private void Refuse(IReadOnlyList<FieldError> errors)
    {
        _errors.Set(errors);
        (_change, _refusal) = (null, Message.Join(" ", errors.Select(e => e.Message)));
        // An edit that is gone has no row in which to take the choice back.
        _reverted = _errors["revert"] is null ? _reverted : [];
    }
}
