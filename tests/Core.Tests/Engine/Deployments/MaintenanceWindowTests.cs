using System.Globalization;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class MaintenanceWindowTests
{
    // 2026-01-02 is a Friday.
    [Theory]
    [InlineData("2026-01-02T21:59:59Z", false)]
    [InlineData("2026-01-02T22:00:00Z", true)]
    [InlineData("2026-01-03T03:59:59Z", true)]
    [InlineData("2026-01-03T04:00:00Z", false)]
    [InlineData("2026-01-03T22:30:00Z", false)]
    [InlineData("2026-01-09T23:00:00Z", true)]
    public void IsOpen_WindowOverMidnight_ClosesOnTheNextDay(string now, bool open) =>
        Assert.Equal(open, Of("22:00", "04:00", "UTC", DayOfWeek.Friday).IsOpen(At(now)));

    [Fact]
    public void IsOpen_SameTimeTwice_IsTheWholeDay()
    {
        var window = Of("00:00", "00:00", "UTC", DayOfWeek.Friday);

        Assert.Equal(
            [false, true, true, false],
            new[] { "2026-01-01T23:59:59Z", "2026-01-02T00:00:00Z", "2026-01-02T23:59:59Z", "2026-01-03T00:00:00Z" }.Select(t =>
                window.IsOpen(At(t))
            )
        );
    }

    // Clocks in Berlin went from 02:00 to 03:00 on 2026-03-29, a Sunday.
    [Theory]
    [InlineData("2026-03-22T01:30:00Z", true)]
    [InlineData("2026-03-29T00:59:59Z", false)]
    [InlineData("2026-03-29T01:30:00Z", true)]
    [InlineData("2026-03-29T02:00:00Z", false)]
    [InlineData("2026-04-05T00:30:00Z", true)]
    public void IsOpen_ClocksChange_FollowsTheTimeZone(string now, bool open) =>
        Assert.Equal(open, Of("02:00", "04:00", "Europe/Berlin", DayOfWeek.Sunday).IsOpen(At(now)));

    [Theory]
    [InlineData("UTC", null)]
    [InlineData("Europe/Berlin", null)]
    [InlineData("Mars/Olympus", "time zone")]
    [InlineData("../../etc/passwd", "time zone")]
    [InlineData("/etc/localtime", "time zone")]
    [InlineData("", "time zone")]
    public void Check_TimeZones_AcceptsOnlyNamesOfTheServer(string timeZone, string? problem)
    {
        var errors = Of("22:00", "04:00", timeZone, DayOfWeek.Friday).Check();

        Assert.Equal(problem is null ? [] : ["window"], errors.Select(e => e.Field));
        Assert.All(errors, e => Assert.Contains(problem!, e.Message.English, StringComparison.Ordinal));
    }

    [Fact]
    public void Check_Days_MustBeChosenAndUnique()
    {
        Assert.Single(Of("22:00", "04:00", "UTC").Check());
        Assert.Single(Of("22:00", "04:00", "UTC", DayOfWeek.Friday, DayOfWeek.Friday).Check());
    }

    [Theory]
    [InlineData("22:00", "04:00", null)]
    [InlineData("24:00", "04:00", "hours and minutes")]
    [InlineData("22:00", "4", "hours and minutes")]
    [InlineData("10 pm", null, "hours and minutes")]
    public void Parse_TimesOfDay_AcceptsHoursAndMinutes(string? from, string? to, string? problem)
    {
        var e = Record.Exception(() => MaintenanceWindow.Parse([DayOfWeek.Friday], from, to, "UTC"));

        Assert.Equal(problem is not null, e is InvalidInputException);
        Assert.Contains(problem ?? "", e?.Message ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Plan_WithAStart_IsTheSameAfterStorageAndHasTheSameHash()
    {
        var plan = new Plan("Test", [], Samples.Spec());
        var waiting = plan with { Start = new DeploymentStart(Of("22:00", "04:00", "UTC", DayOfWeek.Friday, DayOfWeek.Sunday), true) };

        var stored = Plan.FromJson(waiting.ToJson()).Start!;

        Assert.Equal(plan.Hash(), waiting.Hash());
        Assert.True(stored.NeedsApproval);
        Assert.Equal([DayOfWeek.Friday, DayOfWeek.Sunday], stored.Window!.Days);
        Assert.Equal((new TimeOnly(22, 0), new TimeOnly(4, 0), "UTC"), (stored.Window.From, stored.Window.To, stored.Window.TimeZone));
    }

    private static MaintenanceWindow Of(string from, string to, string timeZone, params DayOfWeek[] days) =>
        new(days, TimeOnly.Parse(from, CultureInfo.InvariantCulture), TimeOnly.Parse(to, CultureInfo.InvariantCulture), timeZone);

    private static DateTimeOffset At(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
