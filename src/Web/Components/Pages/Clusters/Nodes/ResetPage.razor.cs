using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class ResetPage
{
    private ResetCluster _change = new(Guid.Empty, []);
    private IReadOnlyList<ResetRow> _rows = [];

    [Inject]
    public required HostLeftovers Leftovers { get; init; }

    private string Progress =>
        _rows.Count(r => r.Left is null && r.Error is null) is > 0 and var open
            ? T("checking {0} of {1} hosts…", open, _rows.Count)
            : T("{0} of {1} unreachable", _rows.Count(r => r.Error is not null), _rows.Count);

    private static string Changes(int count) =>
        count switch
        {
            1 => T("1 change to undo"),
            HostLeftovers.Most => T("at least {0} changes to undo", count),
            _ => T("{0} changes to undo", count),
        };

    protected override void OnLoaded()
    {
        _rows = [.. Cluster.Spec.Members.Concat(Cluster.Spec.NotCleaned).Select(m => new ResetRow(m))];
        _change = new ResetCluster(Id, []);
    }

    protected override Task OnShownAsync() => Task.WhenAll(_rows.Select(TryReadAsync));

    // An unreachable host is skipped, unless the user decides otherwise.
    private async Task TryReadAsync(ResetRow row)
    {
        try
        {
            row.Left = await Leftovers.ListAsync(Cluster.Spec, row.Member, Leaving);
        }
        catch (Exception e) when (e is HostException or RefusedException)
        {
            row.Error = e.Reason.ToString();
            await InvokeAsync(() => Set(row, true));
        }

        await InvokeAsync(StateHasChanged);
    }

    private void Set(ResetRow row, bool skip)
    {
        row.Skipped = skip;
        _change = new ResetCluster(Id, [.. _rows.Where(r => r.Skipped).Select(r => r.Member.HostId)]);
    }
}
