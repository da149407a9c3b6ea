using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Deployments;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class LogPanelTests : DeploymentPageContext
{
    [Fact]
    public async Task Log_NewLines_AppearOnceAndInOrder()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, "one", "two");
        var page = await OpenAsync(deployment.Id);
        await UntilAsync(() => Assert.Equal(["one", "two"], Texts(page)));

        Write(deployment, plan, "three");
        Write(deployment, plan, "four");

        await UntilAsync(() => Assert.Equal(["one", "two", "three", "four"], Texts(page)));
    }

    [Fact]
    public async Task Log_ManyLinesAtOnce_NeedFewRenders()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Failed);
        var page = await OpenAsync(deployment.Id);
        var before = page.RenderCount;

        Write(deployment, plan, [.. Enumerable.Range(1, 3000).Select(i => $"line {i}")]);

        await UntilAsync(() => Assert.Equal("line 3000", Texts(page).LastOrDefault()));
        Assert.InRange(page.RenderCount - before, 1, 30);
        Assert.InRange(page.FindAll(".log-line:not(.log-head)").Count, 1, 500);
    }

    [Fact]
    public async Task Log_HtmlFromAHost_IsText()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, "<img src=x onerror=alert(1)>");

        var page = await OpenAsync(deployment.Id);

        await UntilAsync(() => Assert.Equal(["<img src=x onerror=alert(1)>"], Texts(page)));
        Assert.Empty(page.FindAll(".log img"));
    }

    [Fact]
    public async Task Log_HostSelected_IsInTheAddressAndFiltersInTheStore()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Write(deployment.Id, plan.Stages[0].Key, "master1", LineSource.Output, "of master1");
        Deployments.Write(deployment.Id, plan.Stages[0].Key, "worker1", LineSource.Output, "of worker1");
        var page = await OpenAsync(deployment.Id);

        page.Find("select[aria-label='Host']").Change("worker1");

        await UntilAsync(() => Assert.Equal(["of worker1"], Texts(page)));
        Assert.EndsWith("?host=worker1", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
        Assert.Contains(Deployments.Queries, q => q.Host == "worker1");
        Assert.Equal($"/deployments/{deployment.Id}/log.txt?host=worker1", page.Find("a[download]").GetAttribute("href"));
    }

    [Fact]
    public async Task Log_FilterAndNewLines_ShowsOnlyMatchingOnes()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, "pull image", "start");
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/deployments/{deployment.Id}?q=IMAGE");
        var page = await OpenAsync(deployment.Id);
        await UntilAsync(() => Assert.Equal(["pull image"], Texts(page)));

        Write(deployment, plan, "stop", "remove image");

        await UntilAsync(() => Assert.Equal(["pull image", "remove image"], Texts(page)));
    }

    [Fact]
    public async Task Search_TakesAWhile_SaysSoUntilItKnowsThatNothingMatches()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, "one");
        var page = await OpenAsync(deployment.Id);
        await UntilAsync(() => Assert.Equal(["one"], Texts(page)));
        var start = new TaskCompletionSource();
        Deployments.SearchesStart = start.Task;

        page.Find("input[type=search]").Change("two");
        await UntilAsync(() => Assert.Equal("Searching…", page.Find(".log-empty").TextContent));
        start.SetResult();

        await UntilAsync(() => Assert.Equal("No lines match.", page.Find(".log-empty").TextContent));
    }

    [Fact]
    public async Task LoadOlder_WhileFollowing_StopsAndScrollsToTheEndOfTheOlderLines()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, [.. Enumerable.Range(1, 15_000).Select(i => $"line {i}")]);
        var page = await OpenAsync(deployment.Id);
        await UntilAsync(() => Assert.Equal("line 15000", Texts(page).LastOrDefault()));

        await page.Find(".log-older button").ClickAsync();

        await UntilAsync(() => Assert.Equal(2000 * 20, JSInterop.VerifyInvoke("reveal").Arguments[1]));
        Assert.False(page.Find(".check input").HasAttribute("checked"));
    }

    private void Write(Deployment deployment, Plan plan, params string[] texts) =>
        Deployments.Write(deployment.Id, plan.Stages[0].Key, "master1", LineSource.Output, texts);

    private static IEnumerable<string> Texts(IRenderedComponent<DeploymentPage> page) =>
        page.FindAll(".log-line:not(.log-head) > span:last-child").Select(s => s.TextContent);
}
