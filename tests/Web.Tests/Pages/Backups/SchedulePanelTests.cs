using Bunit;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Web.Components.Pages.Backups;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class SchedulePanelTests : WebTestContext
{
    [Theory]
    [InlineData(null, "UTC", "Asia/Shanghai")]
    [InlineData(null, "Europe/Berlin", "Europe/Berlin")]
    [InlineData(BackupSchedule.Daily, "UTC", "UTC")]
    public async Task TimeZone_ReaderInShanghai_IsTheirsUnlessOneWasChosen(string? cron, string stored, string shown)
    {
        var cluster = await AddReadyClusterAsync();
        Backups.Schedules[cluster.Id] = new(cluster.Id) { Cron = cron, TimeZone = stored };
        ReaderZone.Current = TimeZoneInfo.CreateCustomTimeZone("Asia/Shanghai", TimeSpan.FromHours(8), null, null);

        var page = Render<SchedulePanel>(p =>
            p.Add(c => c.Title, "Schedule").Add(c => c.ClusterId, cluster.Id).Add(c => c.Targets, [BackupTarget.Disk])
        );

        await UntilAsync(() => Field(page, "Schedule").Change("daily"));
        await UntilAsync(() => Assert.Equal(shown, Field(page, "Time zone").GetAttribute("value")));
    }

    [Theory]
    [InlineData(null, "never")]
    [InlineData("15 * * * *", "hourly")]
    [InlineData("5 23 * * *", "daily")]
    [InlineData("0 2 * * 6", "weekly")]
    [InlineData("* 2 * * *", "cron")]
    [InlineData("0 * * * 1", "cron")]
    public void Form_EachExpression_IsShownAsAChoiceAndSavedAsItWas(string? cron, string repeat) =>
        Assert.Equal((repeat, cron), (new ScheduleForm(cron).Repeat, new ScheduleForm(cron).Cron));

    [Fact]
    public async Task Weekly_Chosen_ShowsThreeTimesAndSavesItsExpressionButNoInvalidTime()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<SchedulePanel>(p =>
            p.Add(c => c.Title, "Schedule").Add(c => c.ClusterId, cluster.Id).Add(c => c.Targets, [BackupTarget.Disk])
        );

        await UntilAsync(() => Field(page, "Schedule").Change("weekly"));
        Field(page, "Day").Change("3");
        Field(page, "Time").Change("24:00");
        Button(page, "Save schedule").Click();
        Assert.Empty(Backups.Schedules);

        Field(page, "Time").Change("4:30");
        Assert.Equal(3, page.Find("[aria-live]").TextContent.Split('·').Length);
        Button(page, "Save schedule").Click();
        await UntilAsync(() => Assert.Equal("30 4 * * 3", Backups.Schedules[cluster.Id].Cron));
    }

    [Fact]
    public async Task Save_SomebodyHasChangedTheScheduleMeanwhile_IsRefused()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<SchedulePanel>(p =>
            p.Add(c => c.Title, "Schedule").Add(c => c.ClusterId, cluster.Id).Add(c => c.Targets, [BackupTarget.Disk])
        );
        await UntilAsync(() => Field(page, "Schedule").Change("weekly"));
        Backups.Schedules[cluster.Id] = new(cluster.Id) { KeepDays = 365 };

        await ClickAsync(page, "Save schedule");

        await UntilAsync(() => Assert.Contains("Somebody has changed this", page.Markup, StringComparison.Ordinal));
        Assert.Equal(365, Backups.Schedules[cluster.Id].KeepDays);
    }
}
