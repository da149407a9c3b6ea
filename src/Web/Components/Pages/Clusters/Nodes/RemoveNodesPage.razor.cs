using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class RemoveNodesPage
{
    private Cluster? _cluster;
    private IReadOnlyList<RemoveRow> _rows = [];
    private RemoveNodes? _change;
    private DrainOptions? _drain = new();
    private bool _loaded;

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required ClusterChangeService Changes { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    /// <summary>Nodes that are selected initially.</summary>
    [SupplyParameterFromQuery(Name = "host")]
    public Guid[]? Hosts { get; set; }

    private IReadOnlyList<Crumb> Crumbs => [new("Clusters", "/clusters"), new(_cluster!.Name, $"/clusters/{Id}")];

    private IReadOnlyList<RemoveRow> Chosen => [.. _rows.Where(r => r.Chosen)];

    protected override async Task OnParametersSetAsync()
    {
        if (_cluster?.Id != Id)
        {
            _cluster = await Clusters.FindAsync(Id, CancellationToken.None);
            _rows = [.. (_cluster?.Spec.Members ?? []).Select(m => new RemoveRow(m))];
            _loaded = true;
            StateHasChanged();
            await Task.WhenAll(_rows.Where(r => Hosts?.Contains(r.Member.HostId) == true).Select(ChooseAsync));
        }
    }

    private async Task ChooseAsync(RemoveRow row)
    {
        row.Chosen = !row.Chosen;
        if (row.Chosen && !row.Checking)
        {
            // Checked again each time, because the host may have been restarting.
            (row.Checking, row.Responds, row.Error, row.PoweredOff) = (true, false, null, false);
            Plan();
            try
            {
                row.Error = await Changes.WhyUnreachableAsync(Id, row.Member.HostId, CancellationToken.None);
                row.Responds = row.Error is null;
            }
            catch (RefusedException e)
            {
                row.Error = e.Message;
            }

            row.Checking = false;
        }

        Plan();
        StateHasChanged();
    }

    private void SetPoweredOff(RemoveRow row)
    {
        row.PoweredOff = !row.PoweredOff;
        Plan();
    }

    private void SetDrain(DrainOptions? drain)
    {
        _drain = drain;
        Plan();
    }

    // There is a plan once every selected host responds or is declared as powered off.
    private void Plan() =>
        _change =
            _drain is not null && Chosen.Count > 0 && Chosen.All(r => r.Decided)
                ? new RemoveNodes(
                    Id,
                    Ids(NodeRole.ControlPlane),
                    Ids(NodeRole.Worker),
                    [.. Chosen.Where(r => !r.Responds).Select(r => r.Member.HostId)],
                    _drain
                )
                : null;

    private List<Guid> Ids(NodeRole role) => [.. Chosen.Where(r => r.Member.Role == role).Select(r => r.Member.HostId)];
}
