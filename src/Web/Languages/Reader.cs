using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;

namespace ClusterPanel.Web.Languages;

/// <summary>Gives a request, and the page that it keeps open, the language and the time zone of the person who reads it.</summary>
internal static class Reader
{
    /// <summary>When the day of a date field begins for the reader. Null if the field has no date.</summary>
    public static DateTimeOffset? StartOfDay(string? date, int daysLater = 0) =>
        DateTime.TryParseExact(date, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is > 1970 and < 9999
            ? new(day.AddDays(daysLater), ReaderZone.Current.GetUtcOffset(day.AddDays(daysLater)))
            : null;

    public static async Task ServeAsync(HttpContext context, RequestDelegate next)
    {
        CultureInfo.CurrentUICulture = Language.Of(context.Request);
        ReaderZone.Current = ZoneOf(context.Request.Cookies["zone"]) ?? TimeZoneInfo.Utc;
        await next(context);
    }

    public static async Task ShowNamesAsync(HttpContext context, RequestDelegate next)
    {
        var reader = context.RequestServices.GetRequiredService<ShownNamesReader>();
        ShownNames.Use(() => reader.Names);
        await next(context);
    }

    // The cookie has the name and today's offset in minutes, because a server may lack the zone, or all of tzdata.
    private static TimeZoneInfo? ZoneOf(string? cookie) =>
        cookie?.Split('|') is not [{ Length: > 0 and < 64 } name, var offset] ? null
        : TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone) ? zone
        : int.TryParse(offset, CultureInfo.InvariantCulture, out var minutes) && minutes is >= -14 * 60 and <= 14 * 60
            ? TimeZoneInfo.CreateCustomTimeZone(name, TimeSpan.FromMinutes(minutes), name, name)
        : null;
}
