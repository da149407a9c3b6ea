using System.Globalization;
using ClusterPanel.Web.Components.Pages.Hosts;
using ClusterPanel.Web.Endpoints;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class HostViewTests
{
    private static readonly HostFilter All = new(null, null, null, null, null);
    private readonly HostView _view = new();

    [Fact]
    public void Show_NumbersInNames_AreOrderedByValue()
    {
        _view.Show(Rows("web10", "Web2", "db1"), All);

        Assert.Equal(["db1", "Web2", "web10"], Shown());
    }

    [Fact]
    public void Sort_ByTheSameColumnAgain_ReversesButKeepsEmptyValuesLast()
    {
        var rows = Rows("a", "b", "c");
        (rows[0].Host.LastError, rows[2].Host.LastError) = ("1st", "2nd");
        _view.Show(rows, All);

        _view.Sort(HostColumn.LastError);
        Assert.Equal(["a", "c", "b"], Shown());
        _view.Sort(HostColumn.LastError);
        Assert.Equal(["c", "a", "b"], Shown());
    }

    [Fact]
    public void Sort_ByEndpoint_OrdersAddressesByNumber()
    {
        var rows = Rows("a", "b");
        (rows[0].Host.Address, rows[1].Host.Address) = ("10.0.0.10", "10.0.0.9");
        _view.Show(rows, All);

        _view.Sort(HostColumn.Endpoint);

        Assert.Equal(["b", "a"], Shown());
    }

    [Fact]
    public void SelectAll_SeveralPages_SelectsMatchingHostsOfAllPages()
    {
        var rows = Rows([.. Enumerable.Range(1, 250).Select(i => string.Create(CultureInfo.InvariantCulture, $"h{i}"))]);
        _view.Show(rows, All);
        _view.Turn(12);
        Assert.Equal(("241–250 of 250", 10, false), (_view.Range, _view.Shown.Count, _view.HasNext));

        _view.SelectAll(true);
        Assert.Equal(250, _view.Selected.Count);
        _view.Show(rows, All with { Search = "h25" });

        Assert.Equal(["h25", "h250"], _view.Selected.Select(h => h.Name));
        Assert.Equal(["h25", "h250"], Shown());
    }

    private static IReadOnlyList<HostRow> Rows(params IReadOnlyList<string> names) =>
        [.. names.Select((n, i) => new HostRow(Samples.Usable(n, $"10.0.{i / 250}.{i % 250}", Guid.Empty), null, null))];

    private IEnumerable<string> Shown() => _view.Shown.Select(r => r.Host.Name);
}
