using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Engine;

/// <summary>The times when a deployment may work: on days of the week, between two times of day.</summary>
/// <param name="Days">The days on which the window opens.</param>
/// <param name="From">When it opens.</param>
/// <param name="To">When it closes. If this is not later than <paramref name="From"/>, it closes on the next day.</param>
/// <param name="TimeZone">The time zone of both, such as <c>Europe/Berlin</c> or <c>UTC</c>.</param>
public sealed partial record MaintenanceWindow(IReadOnlyList<DayOfWeek> Days, TimeOnly From, TimeOnly To, string TimeZone)
{
    /// <summary>Creates a window from what a user has entered.</summary>
    /// <param name="days">The days on which the window opens.</param>
    /// <param name="from">When it opens: <c>22:00</c>.</param>
    /// <param name="to">When it closes.</param>
    /// <param name="timeZone">The time zone of both.</param>
    /// <exception cref="InvalidInputException">A part is invalid. The errors belong to the field <c>window</c>.</exception>
    public static MaintenanceWindow Parse(IReadOnlyList<DayOfWeek> days, string? from, string? to, string? timeZone)
    {
        if (ParseTime(from) is not { } opens || ParseTime(to) is not { } closes)
        {
            throw new InvalidInputException("window", EngineMessages.TimeOfDayInvalid);
        }

        var window = new MaintenanceWindow(days, opens, closes, timeZone ?? "");
        InvalidInputException.ThrowIfAny(window.Check());
        return window;
    }

    /// <summary>True if the window is open.</summary>
    /// <param name="now">The current time.</param>
    public bool IsOpen(DateTimeOffset now)
    {
        // The server's list of time zones can be removed later. The window then counts as one in UTC.
        var zone = TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out var known) ? known : TimeZoneInfo.Utc;
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime);

        // Yesterday's window can last until today.
        return new[] { today.AddDays(-1), today }.Any(d =>
            Days.Contains(d.DayOfWeek) && At(d, From, zone) <= now && now < At(To > From ? d : d.AddDays(1), To, zone)
        );
    }

    /// <summary>The invalid parts, as errors of the field <c>window</c>.</summary>
    public IReadOnlyList<FieldError> Check()
    {
        var errors = new List<FieldError>();
        if (Days.Count == 0 || Days.Count != Days.Distinct().Count())
        {
            errors.Add(new("window", EngineMessages.WindowDaysInvalid));
        }

        if (!IsKnown(TimeZone))
        {
            errors.Add(new("window", EngineMessages.TimeZoneUnknown(TimeZone)));
        }

        return errors;
    }

    // A time that a change of the clocks skips counts as the moment after it.
    private static DateTimeOffset At(DateOnly day, TimeOnly time, TimeZoneInfo zone)
    {
        var local = day.ToDateTime(time);
        return new DateTimeOffset(local, zone.GetUtcOffset(local));
    }

    // TimeOnly would read 24:00 as 00:00, and the window would open a day early.
    private static TimeOnly? ParseTime(string? text) =>
        TimeSpan.TryParseExact(text, @"hh\:mm", CultureInfo.InvariantCulture, out var time) ? TimeOnly.FromTimeSpan(time) : null;

    // .NET looks for a file with this name.
    private static bool IsKnown(string timeZone) =>
        NamePattern().IsMatch(timeZone) && TimeZoneInfo.TryFindSystemTimeZoneById(timeZone, out _);

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9_+/-]{0,63}\z", RegexOptions.CultureInvariant)]
    private static partial Regex NamePattern();
}
