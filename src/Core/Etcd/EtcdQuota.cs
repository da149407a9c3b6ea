using System.Globalization;

namespace ClusterPanel.Core.Etcd;

/// <summary>
/// The maximum size of etcd's database (<c>--quota-backend-bytes</c>). When it is reached, etcd raises the alarm NOSPACE and rejects
/// writes.
/// </summary>
public static class EtcdQuota
{
    /// <summary>etcd's default.</summary>
    public const int DefaultGiB = 2;

    /// <summary>The minimum that users can select.</summary>
    public const int LeastGiB = 1;

    /// <summary>The maximum that etcd recommends for normal environments: https://etcd.io/docs/v3.5/dev-guide/limit/</summary>
    public const int MaxGiB = 8;

    /// <summary>The panel warns when the database reaches this share of its quota.</summary>
    public const int WarnPercent = 80;

    private const long GiB = 1L << 30;

    /// <summary>What is wrong with a selected quota. Null selects the default.</summary>
    public static IEnumerable<FieldError> Check(int? gibibytes) =>
        gibibytes is < LeastGiB or > MaxGiB ? [new("etcdQuotaGiB", EtcdMessages.QuotaOutOfRange(LeastGiB, MaxGiB, DefaultGiB))] : [];

    /// <summary>The quota in bytes, for etcd's argument.</summary>
    public static string Argument(int gibibytes) => (gibibytes * GiB).ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// The quota in bytes that etcd derives from its argument: 0 selects the default, and a negative number disables the limit (null).
    /// </summary>
    /// <param name="argument">The argument, or 0 if it is missing.</param>
    public static long? Of(long argument) =>
        argument == 0 ? DefaultGiB * GiB
        : argument > 0 ? argument
        : null;

    /// <summary>A size in MiB or GiB, for messages.</summary>
    public static string Text(long bytes) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(bytes < GiB ? bytes / 1048576.0 : bytes / (double)GiB):0.0} {(bytes < GiB ? "MiB" : "GiB")}"
        );
}
