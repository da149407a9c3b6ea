using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class RemoveNodesPage
{
    private IReadOnlyList<RemoveRow> _rows = [];
    private HashSet<Guid> _asked = [];
    private RemoveNodes? _change;
    private DrainOptions? _drain = new();

    [Inject]
    public required ClusterChangeService Changes { get; init; }

    /// <summary>Nodes that are selected initially.</summary>
    [SupplyParameterFromQuery(Name = "host")]
    public Guid[]? Hosts { get; set; }

    /// <summary>The nodes that are selected initially, as a <see cref="NodeSelection"/>.</summary>
    [SupplyParameterFromQuery]
    public string? Selected { get; set; }

    private IReadOnlyList<RemoveRow> Chosen => [.. _rows.Where(r => r.Chosen)];

    protected override void OnLoaded()
    {
        _asked = [.. Hosts ?? [], .. NodeSelection.Read(Selected, Cluster)];
        _rows = [.. Cluster.Spec.Members.OrderBy(m => !_asked.Contains(m.HostId)).Select(m => new RemoveRow(m))];
    }

    protected override Task OnShownAsync() =>
        Task.WhenAll(_rows.Where(r => _asked.Contains(r.Member.HostId)).Select(r => ChooseAsync(r, true)));

    private async Task ChooseAsync(RemoveRow row, bool isChosen)
    {
        row.Chosen = isChosen;
        if (row.Chosen && !row.Checking)
        {
            // Checked again each time, because the host may have been restarting.
            (row.Checking, row.Responds, row.Error, row.PoweredOff) = (true, false, null, false);
            Plan();
            try
            {
                row.Error = await Changes.WhyUnreachableAsync(Id, row.Member.HostId, Leaving);
                row.Responds = row.Error is null;
            }
            catch (RefusedException e)
            {
                row.Error = e.Reason.ToString();
            }

            row.Checking = false;
        }

        Plan();
        StateHasChanged();
    }

    private void SetPoweredOff(RemoveRow row, bool isOff)
    {
        row.PoweredOff = isOff;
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
