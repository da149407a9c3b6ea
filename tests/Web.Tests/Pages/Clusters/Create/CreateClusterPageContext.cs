using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

/// <summary>Goes through the steps of the page that creates a cluster.</summary>
public abstract class CreateClusterPageContext : WebTestContext
{
    protected async Task<IRenderedComponent<CreateClusterPage>> OpenAsync(int packages = 1)
    {
        await AddUsableHostsAsync();
        for (var i = 0; i < packages; i++)
        {
            await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        }

        return Render<CreateClusterPage>();
    }

    protected async Task<IRenderedComponent<CreateClusterPage>> ReloadAsync()
    {
        await DisposeComponentsAsync();
        return Render<CreateClusterPage>();
    }

    protected static string Roles(IRenderedComponent<CreateClusterPage> page) =>
        string.Join('+', page.FindAll("dd.count").Select(c => c.TextContent));

    protected static void ToNodes(IRenderedComponent<CreateClusterPage> page)
    {
        Field(page, "Cluster name").Change("demo");
        Button(page, "Next").Click();
    }

    protected static void ToNetwork(IRenderedComponent<CreateClusterPage> page)
    {
        ToNodes(page);
        Button(page, "Suggest: 3 masters, the rest workers").Click();
        Button(page, "Next").Click();
        if (Button(page, "Change network and certificates") is var fold && fold.GetAttribute("aria-expanded") == "false")
        {
            fold.Click();
        }
    }

    protected static void ToPreflight(IRenderedComponent<CreateClusterPage> page)
    {
        ToNetwork(page);
        Button(page, "Run preflight").Click();
        page.WaitForAssertion(() => Assert.DoesNotContain("hosts checked", page.Markup, StringComparison.Ordinal));
    }
}
