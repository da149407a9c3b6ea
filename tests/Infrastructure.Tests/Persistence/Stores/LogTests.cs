using ClusterPanel.Core;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class LogTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Append_Message_IsFoundAndReadInBothLanguages()
    {
        var lease = await ClaimAsync();
        var message = DeploymentKind.CreateCluster.Text("blue");
        await Panel.Log.AppendAsync(
            lease,
            1,
            [Sample.Line("集群"), Sample.Line(message.English) with { Message = message }, Sample.Line("c")],
            [],
            Stop
        );

        var english = await ReadAsync(lease, new LogQuery(0, 10) { Search = "cluster blue" });
        var chinese = await ReadAsync(lease, new LogQuery(0, 10) { Search = "集群" });

        Assert.Equal(message.In(Translations.Chinese), Assert.Single(english).Message!.In(Translations.Chinese));
        Assert.Equal([1, 2], chinese.Select(l => l.Sequence));
    }

    [Fact]
    public async Task Finish_Reason_KeepsItsArgumentsWithoutSecrets()
    {
        var lease = await ClaimAsync();

        await Panel.Leases.FinishAsync(
            lease,
            DeploymentStatus.Failed,
            StoreMessages.CredentialInUse("\0\ud83d abcdef.0123456789abcdef x"),
            Stop
        );

        var reason = (await Panel.Deployments.FindAsync(lease.DeploymentId, Stop))!.Reason!;
        Assert.Equal(("Store.CredentialInUse", "\0\ufffd [redacted] x"), (reason.Key, Assert.Single(reason.Arguments).English));
    }

    [Fact]
    public async Task Migrate_LinesAndReasonOfAnEarlierVersion_StayReadable()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("old")], [], Stop);
        await using var db = Panel.OpenDatabase();
        await db.GetService<IMigrator>().MigrateAsync("Applies", Stop);
        await Panel.ExecuteAsync($"""UPDATE "Deployments" SET "Reason" = 'Stopped by olga.'""");

        await db.GetService<IMigrator>().MigrateAsync(null, Stop);

        var line = Assert.Single(await ReadAsync(lease, new LogQuery(0, 10) { Search = "old" }));
        Assert.Null(line.Message);
        Assert.Equal("Stopped by olga.", (await Panel.Deployments.FindAsync(lease.DeploymentId, Stop))!.Reason!.In(Translations.Chinese));
    }

    [Fact]
    public async Task Append_AgainAfterALostResponse_StoresTheLinesOnce()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b")], [new StreamOffsets("unit", 3, 0)], Stop);

        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b")], [new StreamOffsets("unit", 3, 0)], Stop);
        await Panel.Log.AppendAsync(lease, 3, [Sample.Line("c")], [], Stop);

        Assert.Equal([(1, "a"), (2, "b"), (3, "c")], (await ReadAsync(lease, new LogQuery(0, 10))).Select(l => (l.Sequence, l.Text)));
        Assert.Equal(3, await Panel.Log.ReadLastSequenceAsync(lease.DeploymentId, Stop));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public async Task Append_LinesDoNotContinueTheLog_Throws(long first)
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b"), Sample.Line("c")], [], Stop);

        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            Panel.Log.AppendAsync(lease, first, [Sample.Line("d"), Sample.Line("e"), Sample.Line("f")], [], Stop)
        );

        Assert.Equal(3, await Panel.Log.ReadLastSequenceAsync(lease.DeploymentId, Stop));
    }

    [Fact]
    public async Task RemoveOld_EndedLongAgo_LeavesOneLineThatSaysSoAndKeepsTheNumbers()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b")], [], Stop);
        await Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "x", Stop);
        var store = Panel.Get<LogLineStore>();

        Assert.Equal(0, await store.RemoveOldAsync(DateTimeOffset.UtcNow.AddDays(-30), 30, Stop));
        Assert.Equal(1, await store.RemoveOldAsync(DateTimeOffset.UtcNow.AddDays(1), 30, Stop));
        Assert.Equal(0, await store.RemoveOldAsync(DateTimeOffset.UtcNow.AddDays(1), 30, Stop));

        var line = Assert.Single(await ReadAsync(lease, new LogQuery(0, 10)));
        Assert.Equal(
            (3, "2 lines were removed: the deployment ended more than 30 days ago (setting Log:KeepDays)."),
            (line.Sequence, line.Text)
        );
    }

    [Fact]
    public async Task RemoveOld_ResumedMeanwhile_KeepsTheLog()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b")], [], Stop);
        await Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "x", Stop);
        await Panel.Deployments.RequeueAsync(lease.DeploymentId, [], TestPanel.Seeded, Stop);

        Assert.Equal(0, await Panel.Get<LogLineStore>().RemoveOldAsync(DateTimeOffset.UtcNow.AddDays(1), 30, Stop));

        Assert.Equal(2, (await ReadAsync(lease, new LogQuery(0, 10))).Count);
    }

    [Fact]
    public async Task Append_AfterTakeOver_ContinuesTheNumbers()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a"), Sample.Line("b")], [], Stop);
        await Panel.ExpireLeasesAsync();
        var next = (await Panel.Leases.ClaimAsync("other", Stop))!;

        await Panel.Log.AppendAsync(next, 3, [Sample.Line("c")], [], Stop);

        Assert.Equal([1, 2, 3], (await ReadAsync(lease, new LogQuery(0, 10))).Select(l => l.Sequence));
    }

    [Fact]
    public async Task Append_AnyText_IsReadUnchanged()
    {
        var lease = await ClaimAsync();
        NewLogLine[] lines =
        [
            new(Sample.Noon, "init", "host-1", LineSource.Error, "quotes ' \" and 中文 and 🚀\ttab"),
            new(Sample.Noon.AddMicroseconds(1), "", "", LineSource.Panel, ""),
        ];

        await Panel.Log.AppendAsync(lease, 1, lines, [], Stop);

        var stored = await ReadAsync(lease, new LogQuery(0, 10));
        Assert.Equal(lines, stored.Select(l => new NewLogLine(l.Time, l.Stage, l.Host, l.Stream, l.Text)));
    }

    [Fact]
    public async Task Append_TextThatPostgresRejects_StoresReplacementCharacters()
    {
        var lease = await ClaimAsync();

        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("a\0b\ud83d")], [], Stop);

        Assert.Equal("a\ufffdb\ufffd", Assert.Single(await ReadAsync(lease, new LogQuery(0, 10))).Text);
    }

    [Fact]
    public async Task Append_WithOffsets_StoresTheLastOfEachUnit()
    {
        var lease = await ClaimAsync();

        await Panel.Log.AppendAsync(lease, 1, [], [new StreamOffsets("one", 5, 6), new StreamOffsets("two", 7, 8)], Stop);
        await Panel.Log.AppendAsync(lease, 1, [], [new StreamOffsets("one", 50, 60)], Stop);

        Assert.Equal(new StreamOffsets("one", 50, 60), await Panel.Log.ReadOffsetsAsync(lease.DeploymentId, "one", Stop));
        Assert.Equal(new StreamOffsets("two", 7, 8), await Panel.Log.ReadOffsetsAsync(lease.DeploymentId, "two", Stop));
        Assert.Equal(new StreamOffsets("three", 0, 0), await Panel.Log.ReadOffsetsAsync(lease.DeploymentId, "three", Stop));
    }

    [Fact]
    public async Task Append_OffsetsCannotBeStored_StoresNoLinesEither()
    {
        var lease = await ClaimAsync();

        await Assert.ThrowsAnyAsync<Exception>(() =>
            Panel.Log.AppendAsync(lease, 1, [Sample.Line("a")], [new StreamOffsets(null!, 1, 1)], Stop)
        );

        Assert.Empty(await ReadAsync(lease, new LogQuery(0, 10)));
    }

    [Fact]
    public async Task Read_AfterAndTake_GivesThePageInOrder()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [.. Enumerable.Range(1, 10).Select(i => Sample.Line($"line {i}"))], [], Stop);

        Assert.Equal([5, 6, 7], (await ReadAsync(lease, new LogQuery(4, 3))).Select(l => l.Sequence));
    }

    [Fact]
    public async Task Read_Before_GivesTheLastMatchingLinesInOrder()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(lease, 1, [.. Enumerable.Range(1, 10).Select(i => Sample.Line($"line {i}", $"h{i % 2}"))], [], Stop);

        Assert.Equal([6, 7, 8], (await ReadAsync(lease, new LogQuery(0, 3) { Before = 9 })).Select(l => l.Sequence));
        Assert.Equal([5, 7], (await ReadAsync(lease, new LogQuery(0, 2) { Before = 9, Host = "h1" })).Select(l => l.Sequence));
    }

    [Fact]
    public async Task Read_ByHostAndStage_ReturnsOnlyTheirLines()
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(
            lease,
            1,
            [Sample.Line("a", "h1", "s1"), Sample.Line("b", "h1", "s2"), Sample.Line("c", "h2", "s1")],
            [],
            Stop
        );

        Assert.Equal(["a", "b"], (await ReadAsync(lease, new LogQuery(0, 10) { Host = "h1" })).Select(l => l.Text));
        Assert.Equal(["a", "c"], (await ReadAsync(lease, new LogQuery(0, 10) { Stage = "s1" })).Select(l => l.Text));
        Assert.Equal(["b"], (await ReadAsync(lease, new LogQuery(1, 10) { Host = "h1" })).Select(l => l.Text));
    }

    [Theory]
    [InlineData("ERROR", "an Error: 100% of it")]
    [InlineData("100%", "an Error: 100% of it")]
    [InlineData("a_b", "a_b")]
    [InlineData(@"c:\", @"c:\windows")]
    [InlineData("'", "it's")]
    public async Task Read_Search_FindsTheTextLiterallyIgnoringCase(string search, string found)
    {
        var lease = await ClaimAsync();
        await Panel.Log.AppendAsync(
            lease,
            1,
            [
                Sample.Line("an Error: 100% of it"),
                Sample.Line("a_b"),
                Sample.Line("axb 100 of it"),
                Sample.Line(@"c:\windows"),
                Sample.Line("it's"),
            ],
            [],
            Stop
        );

        Assert.Equal([found], (await ReadAsync(lease, new LogQuery(0, 10) { Search = search })).Select(l => l.Text));
    }

    [Fact]
    public async Task Read_SearchWhileAnotherDeploymentRan_FindsWhatAnyQuerySelects()
    {
        var random = new Random(30);
        Lease[] leases = [await ClaimAsync(), await ClaimAsync()];
        for (var number = 1; number <= 40; number++)
        {
            foreach (var lease in leases)
            {
                await Panel.Log.AppendAsync(
                    lease,
                    number,
                    [Sample.Line(Any("ab", "b", "c")!, Any("h1", "h2")!, Any("s1", "s2")!)],
                    [],
                    Stop
                );
            }
        }

        var all = await ReadAsync(leases[0], new LogQuery(0, 100));
        for (var i = 0; i < 200; i++)
        {
            var query = new LogQuery(random.Next(2) * random.Next(43), random.Next(1, 9))
            {
                Before = random.Next(2) == 0 ? null : random.Next(43),
                Host = Any("h1", null),
                Stage = Any("s2", null),
                Search = Any("a", "b", "d"),
            };
            var matching = all.Where(l => l.Sequence > query.After && !(l.Sequence >= query.Before))
                .Where(l => l.Host == (query.Host ?? l.Host) && l.Stage == (query.Stage ?? l.Stage))
                .Where(l => l.Text.Contains(query.Search!, StringComparison.Ordinal));

            Assert.Equal(
                query.Before is null ? matching.Take(query.Take) : matching.TakeLast(query.Take),
                await ReadAsync(leases[0], query)
            );
        }

        string? Any(params string?[] texts) => texts[random.Next(texts.Length)];
    }

    private async Task<Lease> ClaimAsync()
    {
        await Panel.AddClusterAsync();
        return (await Panel.Leases.ClaimAsync("me", Stop))!;
    }

    private Task<IReadOnlyList<LogLine>> ReadAsync(Lease lease, LogQuery query) => Panel.Log.ReadAsync(lease.DeploymentId, query, Stop);
}
