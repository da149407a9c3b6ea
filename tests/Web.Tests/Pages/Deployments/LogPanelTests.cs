using System.Globalization;
using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Deployments;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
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

        await UntilAsync(() => Assert.Equal(2000, JSInterop.VerifyInvoke("reveal").Arguments[1]));
        Assert.False(page.Find(".check input").HasAttribute("checked"));
    }

    [Fact]
    public async Task Log_TwoReadersOfOneFeed_GetNewLinesInTheirOwnLanguageAndZone()
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        var pages = new List<IRenderedComponent<DeploymentPage>>();
        foreach (var cookie in (string[])["language=zh; zone=East|480", "language=en"])
        {
            var context = new DefaultHttpContext { Request = { Headers = { Cookie = cookie } } };
            await Web.Languages.Reader.ServeAsync(context, async _ => pages.Add(await OpenAsync(deployment.Id)));
        }

        var now = Time.GetUtcNow();
        Deployments.Say(deployment.Id, deployment.Kind.Text());

        await UntilAsync(() => Assert.Equal(2, pages.SelectMany(Texts).Count()));
        Assert.Equal(
            [now.AddHours(8).TimeOfDay, now.TimeOfDay],
            pages.Select(p => TimeSpan.Parse(p.Find(".log-line a").TextContent, CultureInfo.InvariantCulture))
        );
        Assert.Equal(["创建集群", "Create cluster"], pages.SelectMany(Texts));
    }

    [Theory]
    [InlineData("7000", "line 7000")]
    [InlineData("29999", "line 29999")]
    [InlineData("99999", null)]
    [InlineData("x", null)]
    public async Task Log_LinkToALine_MarksItAndCanFollowAgain(string line, string? marked)
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, [.. Enumerable.Range(1, 30_000).Select(i => $"line {i}")]);
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/deployments/{deployment.Id}?line={line}");

        var page = await OpenAsync(deployment.Id);

        await UntilAsync(() => Assert.Contains(marked ?? "line 30000", Texts(page)));
        Assert.Equal(marked, page.FindAll(".log-line[aria-current] > :last-child").SingleOrDefault()?.TextContent);
        await page.InvokeAsync(() => page.Find(".check input").ChangeAsync(new ChangeEventArgs { Value = true }));
        Write(deployment, plan, "new");
        await UntilAsync(() => Assert.Equal(["line 30000", "new"], Texts(page).TakeLast(2)));
    }

    [Fact]
    public async Task Log_FailureLongBeforeTheEnd_OpensAtItsLine()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Write(deployment, plan, "begins", "fails");
        Deployments.Write(deployment.Id, plan.Stages[0].Key, "worker1", LineSource.Output, [.. Enumerable.Repeat("other", 20_000)]);
        Deployments.Put(Attempt(deployment, plan.Stages[0], plan.Stages[0].Hosts[0].Member.HostId, 1, StepStatus.Failed));
        Deployments.Set(deployment.Id, DeploymentStatus.Failed);

        var page = await OpenAsync(deployment.Id);

        await UntilAsync(() => Assert.Equal("fails", page.Find(".log-line[aria-current] > :last-child").TextContent));
    }

    private void Write(Deployment deployment, Plan plan, params string[] texts) =>
        Deployments.Write(deployment.Id, plan.Stages[0].Key, "master1", LineSource.Output, texts);

    private static IEnumerable<string> Texts(IRenderedComponent<DeploymentPage> page) =>
        page.FindAll(".log-line:not(.log-head) > span:last-child").Select(s => s.TextContent);
}
