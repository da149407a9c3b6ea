using System.Globalization;

namespace ClusterPanel.Core.Clusters;

/// <summary>The validity of a cluster's certificates.</summary>
public static class Validity
{
    /// <summary>The default for a new cluster.</summary>
    public const int DefaultYears = 99;

    /// <summary>The maximum that users can select.</summary>
    public const int MaxYears = 100;

    // kubeadm's default (CertificateAuthorityCAValidity). CAs are not renewed with the certificates they sign, so they never get less.
    internal const int MinimumCaYears = 10;

    private const int HoursPerYear = 8766;

    // Other programs count a year as 365 days. That is 25 days less in a century.
    private static readonly TimeSpan Tolerance = TimeSpan.FromDays(30);

    /// <summary>Validity of the CAs of a cluster, in years. Its certificates are valid for <paramref name="years"/>.</summary>
    public static int CaYears(int years) => Math.Max(years, MinimumCaYears);

    /// <summary>The end of a validity in years of 365.25 days.</summary>
    public static DateTimeOffset End(DateTimeOffset from, int years) => from.AddHours((double)years * HoursPerYear);

    /// <summary>True if a certificate is valid for much less than the requested time, although its CA would allow more.</summary>
    /// <param name="begins">The beginning of its validity.</param>
    /// <param name="ends">The end of its validity.</param>
    /// <param name="years">The requested validity.</param>
    /// <param name="authority">The end of its CA's validity, or null if it is unknown.</param>
    public static bool IsShort(DateTimeOffset begins, DateTimeOffset ends, int years, DateTimeOffset? authority) =>
        // A host can report any two dates. Their difference always fits a TimeSpan, but a sum could exceed the calendar.
        ends - begins
            < TimeSpan.FromHours((double)years * HoursPerYear) - Tolerance
        && !(authority is { } last && ends - last > -Tolerance);

    /// <summary>The validity in the format of Go's <c>time.Duration</c>.</summary>
    public static string Hours(int years) => string.Create(CultureInfo.InvariantCulture, $"{years * HoursPerYear}h");
}
