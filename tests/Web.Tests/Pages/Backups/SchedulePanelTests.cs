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

        await UntilAsync(() => Assert.Equal(shown, Field(page, "Time zone").GetAttribute("value")));
    }
}
