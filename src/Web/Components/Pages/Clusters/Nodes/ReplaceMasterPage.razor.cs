using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class ReplaceMasterPage
{
    private readonly CreateClusterModel _model = new();
    private ClusterMember? _old;
    private DrainOptions? _drain = new();
    private ReplaceMaster? _change;
    private PreflightReport? _report;
    private Host? _oldHost;
    private string? _error;
    private bool _responds;
    private bool _poweredOff;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required ClusterChangeService Changes { get; init; }

    [Parameter]
    public Guid HostId { get; set; }

    private string Reachability =>
        !_responds ? T("checking whether it is reachable…")
        : IsSelected(HostId) ? T("Reachable, reinstalled.")
        : T("Reachable, will be cleaned.");

    protected override async Task OnLoadedAsync()
    {
        _old = Cluster.Spec.ControlPlane.FirstOrDefault(m => m.HostId == HostId);
        _model.BeginFor(Cluster, await Clusters.ListAsync(Leaving), await Hosts.ListAsync(Leaving));
    }

    protected override async Task OnShownAsync()
    {
        if (_old is null)
        {
            return;
        }

        try
        {
            _error = await Changes.WhyUnreachableAsync(Id, HostId, Leaving);
            _responds = _error is null;
            _oldHost = _responds ? await Hosts.FindAsync(HostId, Leaving) : null;
        }
        catch (RefusedException e)
        {
            _error = e.Reason.ToString();
        }

        // A reachable master is a second choice, because it may have been reinstalled.
        if (!_responds && _model.Eligible is [var only])
        {
            _model.Request.MasterHostIds = [only.Id];
        }

        Plan();
    }

    private bool IsSelected(Guid host) => _model.Request.MasterHostIds.Contains(host);

    private void Select(Guid host)
    {
        _model.Request.MasterHostIds = [host];
        _report = null;
        Plan();
    }

    private void SetPoweredOff(bool poweredOff)
    {
        _poweredOff = poweredOff;
        Plan();
    }

    private void SetDrain(DrainOptions? drain)
    {
        _drain = drain;
        Plan();
    }

    private void Plan()
    {
        _change =
            _model.Request.MasterHostIds is [var host] && (_responds || _poweredOff) && _drain is not null
                ? new ReplaceMaster(Id, HostId, host, !_responds || host == HostId, _drain)
                {
                    Address = _model.Request.Addresses.GetValueOrDefault(host),
                }
                : null;
        _model.Request.PoweredOffHostId = _change is { PoweredOff: true } ? HostId : null;
    }
}
