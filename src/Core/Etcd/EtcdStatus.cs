using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Etcd;

/// <summary>The status that an etcd member reports, an entry of <c>etcdctl endpoint status -w json</c>.</summary>
/// <param name="MemberId">Member ID in hexadecimal.</param>
/// <param name="Leader">True for the leader.</param>
/// <param name="Learner">True if the member has no vote yet.</param>
/// <param name="SizeBytes">Size of the database file, which the quota limits, or null.</param>
/// <param name="InUseBytes">The used part of the database. Defragmentation frees the rest. Null before etcd 3.4.</param>
/// <param name="QuotaBytes">The quota, or null before etcd 3.6.</param>
/// <param name="Version">Version of etcd.</param>
/// <param name="Alarms">The active alarms of all members.</param>
public sealed record EtcdStatus(
    string MemberId,
    bool Leader,
    bool Learner,
    long? SizeBytes,
    long? InUseBytes,
    long? QuotaBytes,
    string Version,
    IReadOnlyList<EtcdAlarm> Alarms
)
{
    private const int MaxItems = 100;

    /// <summary>Parses the output. It has no entries for members that do not respond.</summary>
    /// <param name="json">The output, which can be empty.</param>
    /// <exception cref="FormatException">The text is not the output of etcdctl.</exception>
    public static IReadOnlyList<EtcdStatus> Parse(string json) =>
        json.Trim().Length == 0
            ? []
            : HostJson.Read<IReadOnlyList<EtcdStatus>>(json, list => [.. list.Items(MaxItems).Select(e => Read(e["Status"].Required()))]);

    private static EtcdStatus Read(HostJson status)
    {
        var id = status["header"]["member_id"].Required().Number();
        return new EtcdStatus(
            id.ToString("x", CultureInfo.InvariantCulture),
            status["leader"].Number() == id,
            status["isLearner"].Flag(),
            Size(status["dbSize"]),
            Size(status["dbSizeInUse"]),
            Size(status["dbSizeQuota"]),
            status["version"].Text(),
            EtcdAlarm.ParseLines(status["errors"].Items(MaxItems).Select(e => e.Text(EtcdAlarm.LongestError)))
        );
    }

    private static long? Size(HostJson bytes) => bytes.IsThere ? (long)bytes.Number(long.MaxValue) : null;
}
