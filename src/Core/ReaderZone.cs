using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core;

/// <summary>The time zone of the person who reads a page. It flows with the request, like the language.</summary>
public static partial class ReaderZone
{
    /// <summary>The formats of times in the templates of messages.</summary>
    internal static readonly string[] Formats = ["yyyy-MM-dd HH:mm:ss", "yyyy-MM-dd HH:mm", "HH:mm:ss"];

    private static readonly AsyncLocal<TimeZoneInfo?> Zone = new();

    /// <summary>The browser's time zone, or UTC if the panel does not know it.</summary>
    public static TimeZoneInfo Current
    {
        get => Zone.Value ?? TimeZoneInfo.Utc;
        set => Zone.Value = value;
    }

    /// <summary>The zone's IANA name, for schedules. "UTC" if the server knows only the browser's offset.</summary>
    public static string ScheduleName => TimeZoneInfo.TryFindSystemTimeZoneById(Current.Id, out _) ? Current.Id : "UTC";

    /// <summary>The moment on the reader's clock.</summary>
    public static DateTimeOffset Local(DateTimeOffset moment) => TimeZoneInfo.ConvertTime(moment, Current);

    /// <summary>The zone's name at a moment: "UTC", "UTC+8" or "UTC-03:30".</summary>
    public static string NameAt(DateTimeOffset moment) =>
        Local(moment) is { Offset.Ticks: not 0 } local
            ? local.ToString(local.Offset.Minutes == 0 ? "UTCz" : "UTCzzz", CultureInfo.InvariantCulture)
            : "UTC";

    /// <summary>Converts the times in a message's text, which are stored in UTC. Times in quoted output stay.</summary>
    internal static string Apply(Message message, string text) =>
        Current == TimeZoneInfo.Utc || !text.Contains(" UTC", StringComparison.Ordinal)
            ? text
            : Time().Replace(text, found => HasArgument(message, found.Groups["time"].Value) ? Convert(found) : found.Value);

    private static bool HasArgument(Message message, string time) => message.Arguments.Any(a => a.English == time || HasArgument(a, time));

    // A time without a date gets today's offset. It stays true, because the text names the offset.
    private static string Convert(Match found)
    {
        var time = found.Groups["time"].Value;
        var format = Array.Find(Formats, f => f.Length == time.Length);
        return DateTimeOffset.TryParseExact(time, format, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var moment)
            ? Local(moment).ToString(format, CultureInfo.InvariantCulture) + (found.Groups["zone"].Success ? $" {NameAt(moment)}" : "")
            : found.Value;
    }

    [GeneratedRegex("(?<time>([0-9]{4}-[0-9]{2}-[0-9]{2} )?[0-9]{2}(:[0-9]{2}){1,2})(?<zone> UTC)?", RegexOptions.CultureInvariant)]
    private static partial Regex Time();
}
