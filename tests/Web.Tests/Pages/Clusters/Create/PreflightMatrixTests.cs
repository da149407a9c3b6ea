using Bunit;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Pages.Clusters.Create;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class PreflightMatrixTests : WebTestContext
{
    private static readonly IReadOnlyList<(Guid Id, string Name)> Hosts300 =
    [
        .. Enumerable.Range(1, 300).Select(i => (Guid.NewGuid(), $"node{i}")),
    ];

    [Fact]
    public void Matrix_HundredsOfHosts_ShowsAPageOfThemAndTurnsIt()
    {
        var matrix = RenderMatrix();

        Assert.Equal(100, matrix.FindAll("tbody tr").Count);
        Button(matrix, "Next").Click();

        Assert.Equal("Hosts 101–200 of 300", matrix.Find("h2").TextContent);
        Assert.Equal("node101", matrix.Find("tbody th button").TextContent.Trim());
    }

    [Fact]
    public void Matrix_OnlyHostsWithIssues_ShowsThoseWithTheirSigns()
    {
        var matrix = RenderMatrix();

        matrix.Find("input[type=checkbox]").Change(true);

        var row = Assert.Single(matrix.FindAll("tbody tr"));
        Assert.Equal("node7", row.QuerySelector("button")!.TextContent.Trim());
        Assert.Equal("0.5 GiB", Assert.Single(row.QuerySelectorAll("td.tone-bad")).GetAttribute("title"));
    }

    [Fact]
    public void Matrix_ClickOnAHost_ShowsItsMeasuredValuesAndChecksOnlyThisOneAgain()
    {
        IReadOnlyCollection<Guid> again = [];
        var matrix = RenderMatrix(ids => again = ids);
        matrix.Find("input[type=search]").Input("node7");

        matrix.Find("tbody th button").Click();
        Assert.Contains("limit: 1.7 GiB", matrix.Find("table.preflight").TextContent, StringComparison.Ordinal);
        Button(matrix, "Check only node7 again").Click();

        Assert.Equal([Hosts300[6].Id], again);
    }

    private IRenderedComponent<PreflightMatrix> RenderMatrix(Action<IReadOnlyCollection<Guid>>? onCheck = null)
    {
        var rows = Hosts300.ToDictionary(
            h => h.Id,
            h => new PreflightRow(
                h.Id,
                h.Name,
                [
                    .. PreflightChecks.All.Select(c =>
                        c.Key == "memory" && h.Name == "node7" ? c.Found("0.5 GiB", "1.7 GiB").Fails("Too small.") : c.Found("fine")
                    ),
                ]
            )
        );
        return Render<PreflightMatrix>(p =>
            p.Add(c => c.Hosts, Hosts300).Add(c => c.Rows, rows).Add(c => c.OnCheck, ids => onCheck?.Invoke(ids))
        );
    }
}
