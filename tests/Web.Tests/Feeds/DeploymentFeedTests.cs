using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Feeds;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Feeds;

public sealed class DeploymentFeedTests : WebTestContext
{
    private DeploymentFeed Feed => Services.GetRequiredService<DeploymentFeed>();

    [Fact]
    public async Task Watch_TwoWatchers_ShareOneLoop()
    {
        var deployment = await WrittenAsync(10);
        using var first = Feed.Watch(deployment.Id);
        using var second = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal((10, 10), (first.LastSequence, second.LastSequence)));

        Assert.Equal(1, Feed.WatchedCount);
        Assert.Same(first.Snapshot, second.Snapshot);
    }

    [Fact]
    public async Task Watch_EndedDeploymentIsResumed_ReadsItsNewLines()
    {
        var deployment = await WrittenAsync(5);
        Deployments.Set(deployment.Id, DeploymentStatus.Failed);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.True(watch.Snapshot is { Deployment.HasEnded: true }));

        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        Deployments.Write(deployment.Id, "", "master1", LineSource.Output, "line 6");

        await UntilAsync(() => Assert.Equal(6, watch.LastSequence));
    }

    [Theory]
    [InlineData(10_000, 0)]
    [InlineData(10_001, 8001)]
    [InlineData(45_000, 43_000)]
    public async Task Watch_LongLog_ReadsAllIfItFitsAndElseTheLastPage(int count, int after)
    {
        var deployment = await WrittenAsync(count);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(count, watch.LastSequence));

        var lines = watch.LinesAfter(0);

        Assert.Equal((count - after, after + 1, count), (lines.Count, lines[0].Sequence, lines[^1].Sequence));
        Assert.DoesNotContain(Deployments.Queries, q => q.After < after);
    }

    [Fact]
    public async Task LoadOlder_LongLog_AddsTheLinesBeforeWithoutAGap()
    {
        var deployment = await WrittenAsync(15_000);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(15_000, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, null, null, null);
        await tail.PullAsync(Token);
        Assert.True(tail.HasOlder);

        while (tail.HasOlder)
        {
            await tail.LoadOlderAsync(Token);
        }

        Assert.Equal(Enumerable.Range(1, 15_000).Select(i => (long)i), tail.Lines.Select(l => l.Sequence));
    }

    [Fact]
    public async Task Pull_FilterMatchesALongLog_ReadsOnlyTheNewestLines()
    {
        var deployment = await WrittenAsync(45_000);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(45_000, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, "master1", null, null);

        await tail.PullAsync(Token);

        Assert.Equal(Enumerable.Range(43_001, 2000).Select(i => (long)i), tail.Lines.Select(l => l.Sequence));
        Assert.True(tail.HasOlder);
        Assert.Equal(4000, Deployments.Queries.Where(q => q.Host is not null).Sum(q => q.Take));
    }

    [Fact]
    public async Task LoadOlder_WithASearch_AddsAllMatchingLinesAndNoOthers()
    {
        var deployment = await WrittenAsync(15_000);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(15_000, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, null, null, "7");
        await tail.PullAsync(Token);
        Assert.True(tail.HasOlder);

        while (tail.HasOlder)
        {
            await tail.LoadOlderAsync(Token);
        }

        Assert.Equal(Enumerable.Range(1, 15_000).Select(i => $"line {i}").Where(t => t.Contains('7')), tail.Lines.Select(l => l.Text));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(7)]
    public async Task Pull_FilterMatchesAllLines_HasEachOnceAndNoLongerSearches(int lines)
    {
        var deployment = await WrittenAsync(lines);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(lines, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, null, null, "line");

        await tail.PullAsync(Token);

        Assert.Equal(Enumerable.Range(1, lines).Select(i => (long)i), tail.Lines.Select(l => l.Sequence));
        Assert.False(tail.IsSearching);
    }

    [Fact]
    public async Task Pull_FilterAndNewLines_AddsThemOnce()
    {
        var deployment = await WrittenAsync(5);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(5, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, null, null, "line");
        await tail.PullAsync(Token);

        Deployments.Write(deployment.Id, "", "master1", LineSource.Output, "line 6", "another", "line 8");
        await UntilAsync(() => Assert.Equal(8, watch.LastSequence));
        await tail.PullAsync(Token);

        Assert.Equal([1, 2, 3, 4, 5, 6, 8], tail.Lines.Select(l => l.Sequence));
        Assert.False(tail.HasOlder);
    }

    [Fact]
    public async Task Pull_NothingNew_DoesNotQueryTheStore()
    {
        var deployment = await WrittenAsync(5);
        using var watch = Feed.Watch(deployment.Id);
        await UntilAsync(() => Assert.Equal(5, watch.LastSequence));
        var tail = new LogTail(Services.GetRequiredService<DeploymentService>(), deployment.Id, watch, "master1", null, null);
        await tail.PullAsync(Token);
        var queries = Deployments.Queries.Count(q => q.Host is not null);

        await tail.PullAsync(Token);

        Assert.Equal(queries, Deployments.Queries.Count(q => q.Host is not null));
        Assert.Equal(5, tail.Lines.Count);
    }

    [Fact]
    public async Task Dispose_LastWatch_EndsTheLoop()
    {
        var deployment = await WrittenAsync(1);
        var first = Feed.Watch(deployment.Id);
        var second = Feed.Watch(deployment.Id);

        first.Dispose();
        Assert.Equal(1, Feed.WatchedCount);
        second.Dispose();
        second.Dispose();

        Assert.Equal(0, Feed.WatchedCount);
    }

    private async Task<Deployment> WrittenAsync(int lines)
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Write(
            deployment.Id,
            plan.Stages[0].Key,
            "master1",
            LineSource.Output,
            [.. Enumerable.Range(1, lines).Select(i => $"line {i}")]
        );
        return deployment;
    }
}
