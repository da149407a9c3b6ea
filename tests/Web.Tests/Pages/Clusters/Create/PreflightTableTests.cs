using Bunit;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Pages.Clusters.Create;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class PreflightTableTests : WebTestContext
{
    private static readonly IReadOnlyList<(Guid Id, string Name)> Workers = [(Guid.NewGuid(), "worker1")];

    private static readonly Dictionary<Guid, PreflightRow> Rows = Workers.ToDictionary(
        w => w.Id,
        w => new PreflightRow(w.Id, w.Name, [PreflightChecks.All[0].Found("root"), PreflightChecks.All[1].Skipped("not needed")])
    );

    [Fact]
    public void Table_NothingWasChecked_SaysWhyAndNotThatItPassed()
    {
        var results = Render<PreflightTable>(p => p.Add(c => c.Hosts, Workers).Add(c => c.Rows, Rows)).FindAll(".verdict");

        Assert.Equal(["verdict tone-ok", "verdict tone-idle"], results.Select(r => r.ClassName));
        Assert.StartsWith("Passed", results[0].TextContent.Trim(), StringComparison.Ordinal);
        Assert.Equal("not needed", results[1].TextContent.Trim());
    }

    [Fact]
    public void Matrix_NothingWasChecked_SaysWhyAndNotThatItPassed()
    {
        var cells = Render<PreflightMatrix>(p => p.Add(c => c.Hosts, Workers).Add(c => c.Rows, Rows)).FindAll("tbody td");

        Assert.Equal(["tone-ok", "tone-idle"], cells.Select(c => c.ClassName));
        Assert.Equal(["Passed", "not needed"], cells.Select(c => c.QuerySelector(".visually-hidden")!.TextContent));
    }
}
