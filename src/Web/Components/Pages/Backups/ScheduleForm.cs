using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Backups;

namespace ClusterPanel.Web.Components.Pages.Backups;

/// <summary>A schedule as people choose it. Each choice is a cron expression, and any other expression stays as it was written.</summary>
public sealed partial class ScheduleForm
{
    public const string Never = "never",
        Hourly = "hourly",
        Daily = "daily",
        Weekly = "weekly",
        Expert = "cron";

    private string? _repeat;

    public ScheduleForm(string? cron)
    {
        var simple = Simple().Match(cron ?? "").Groups;
        (_repeat, Expression) = (cron is null ? Never : Expert, cron ?? BackupSchedule.Daily);
        if (simple[0].Success)
        {
            _repeat =
                simple["day"].Success ? Weekly
                : simple["hour"].Success ? Daily
                : Hourly;
            Minute = simple["minute"].Value;
            Time = simple["hour"].Success ? $"{simple["hour"].Value.PadLeft(2, '0')}:{Minute.PadLeft(2, '0')}" : Time;
            Day = simple["day"].Success ? simple["day"].Value : Day;
        }
    }

    /// <summary>The choice, as one of the constants. An expert begins with the expression of the earlier choice.</summary>
    public string? Repeat
    {
        get => _repeat;
        set => (Expression, _repeat) = (Cron is { Length: > 0 } cron ? cron : Expression, value);
    }

    public string? Minute { get; set; } = "0";

    public string? Time { get; set; } = "02:00";

    /// <summary>As for cron: 0 is Sunday.</summary>
    public string? Day { get; set; } = "0";

    public string? Expression { get; set; }

    /// <summary>The expression. Null for no schedule, and empty if the minute or the time is invalid.</summary>
    public string? Cron =>
        Repeat switch
        {
            Never => null,
            Hourly => int.TryParse(Minute, CultureInfo.InvariantCulture, out var minute) && minute is >= 0 and < 60
                ? $"{minute} * * * *"
                : "",
            // TimeOnly would read 24:00 as 00:00, which is a day early.
            Daily or Weekly => TimeSpan.TryParseExact(Time?.Trim(), [@"h\:mm", @"h\:mm\:ss"], CultureInfo.InvariantCulture, out var time)
                ? $"{time.Minutes} {time.Hours} * * {(Repeat == Weekly ? Day : "*")}"
                : "",
            _ => Expression?.Trim() ?? "",
        };

    [GeneratedRegex(@"^(?<minute>[1-5]?[0-9]) (?:\* \* \* \*|(?<hour>1?[0-9]|2[0-3]) \* \* (?:\*|(?<day>[0-6])))\z")]
    private static partial Regex Simple();
}
