using System.Net;
using System.Reflection;
using AngleSharp.Html.Parser;
using ClusterPanel.Web.Components.Layout;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class ManualTests
{
    private static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Manual_EveryLinkFromPagesAndWithin_LeadsToItsSection()
    {
        await using var host = new PanelHost();
        using var client = host.NewClient();
        await host.EnsureUserAsync(Token);
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);
        var routes = typeof(Components.App).Assembly.GetTypes().SelectMany(t => t.GetCustomAttributes<RouteAttribute>());
        Queue<Uri> links = new(routes.Select(r => new Uri(client.BaseAddress!, ManualSections.Of(r.Template))));
        Dictionary<string, List<string>> anchors = [];

        while (links.TryDequeue(out var link))
        {
            if (anchors.TryAdd(link.AbsolutePath, [""]))
            {
                using var page = new HtmlParser().ParseDocument(await client.GetStringAsync(link, Token));
                anchors[link.AbsolutePath].AddRange(page.QuerySelectorAll("[id]").Select(e => $"#{e.Id}"));
                var found = page.QuerySelectorAll("main a, main img")
                    .Select(e => new Uri(link, e.GetAttribute("href") ?? e.GetAttribute("src")));
                found.Where(l => l.Authority == link.Authority).ToList().ForEach(links.Enqueue);
            }

            Assert.True(anchors[link.AbsolutePath].Contains(Uri.UnescapeDataString(link.Fragment)), $"{link} does not exist.");
        }

        Assert.Contains("/manual/docs/images/cluster.png", anchors);
        Assert.Contains("and all lab hosts.", await client.GetStringAsync("/manual/docs/performance.md", Token), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/manual/appsettings.json", Token)).StatusCode);
    }

    [Theory]
    [InlineData("/", "README.md")]
    [InlineData("/clusters/1/nodes/2/replace", "daily-work.md#replace-a-node")]
    [InlineData("/clusters/1/etcd/quota", "etcd.md")]
    public void Section_OfAPage_IsTheMostSpecific(string path, string section) =>
        Assert.Equal($"/manual/docs/{section}", ManualSections.Of(path));
}
