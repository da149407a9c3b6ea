using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Etcd;

/// <summary>The script that reads the state of etcd on a master, and the parsers of its output.</summary>
internal static class EtcdHealthScript
{
    private static readonly string[] Prefixes = ["data ", "own ", "logged "];

    /// <summary>
    /// Script for masters: whether etcd has data, the status of the master's own member, and the members with their health and status.
    /// </summary>
    public static string Text { get; } = ShellScript.Text("etcd-health");

    /// <summary>Parses the output of <see cref="Text"/>.</summary>
    /// <exception cref="FormatException">The text is not the output of etcdctl.</exception>
    public static IReadOnlyList<EtcdMemberState> Parse(string output)
    {
        var (members, rest) = Split(Body(output), "status");
        var (values, quota) = Split(rest, "quota");
        var status = EtcdStatus.Parse(values).DistinctBy(s => s.MemberId).ToDictionary(s => s.MemberId);
        return
        [
            .. EtcdMemberList
                .Parse(members)
                .OrderBy(m => m.Name, StringComparer.Ordinal)
                .Select(m =>
                    status.TryGetValue(m.Id, out var s)
                        ? new EtcdMemberState(
                            s.Alarms.Count > 0 ? m with { Alarms = s.Alarms } : m,
                            s.Leader,
                            s.Learner,
                            s.SizeBytes,
                            s.Version
                        )
                        {
                            InUseBytes = s.InUseBytes,
                            QuotaBytes = s.QuotaBytes ?? EtcdQuota.Of(Number(quota.Trim().Split('\n')[0])),
                        }
                        : new EtcdMemberState(m, false, false, null, "")
                ),
        ];
    }

    /// <summary>
    /// True if etcd's data was deleted, from the output of <see cref="Text"/>. On the first master, etcd then starts as a new cluster:
    /// healthy and alone, but without what kubeadm writes to every cluster.
    /// </summary>
    public static bool IsEmptied(string output) => output.TrimEnd().EndsWith("\nemptied", StringComparison.Ordinal);

    /// <summary>
    /// How recent the data of a master's etcd is, from the output of <see cref="Text"/>, even if the script failed. Null for a master
    /// without data of the cluster. After invalid output the master counts as one with data of unknown age, because recovery removes those
    /// without.
    /// </summary>
    /// <param name="lastIndex">The last known commit index. A lower one in the log comes from an earlier start and is ignored.</param>
    public static EtcdData? ReadData(ClusterMember master, string output, long lastIndex)
    {
        if (IsEmptied(output))
        {
            return null;
        }

        var lines = output.Split('\n', Prefixes.Length + 1);
        if (lines.Length < Prefixes.Length || !Prefixes.Zip(lines).All(l => l.Second.StartsWith(l.First, StringComparison.Ordinal)))
        {
            return new EtcdData(master, null);
        }

        string[] values = [.. Prefixes.Zip(lines, (prefix, line) => line[prefix.Length..].Trim())];
        var (data, own, logged) = (Number(values[0]), values[1], Number(values[2]));
        try
        {
            // etcdctl prints an empty list if the member does not respond.
            var (index, clusterId) =
                own.Length == 0
                    ? (0L, 0UL)
                    : HostJson.Read(own, list =>
                        list.Items(1)
                            .Select(e =>
                                ((long)e["Status"]["raftIndex"].Number(long.MaxValue), e["Status"]["header"]["cluster_id"].Number())
                            )
                            .FirstOrDefault()
                    );
            return index > 0 ? new EtcdData(master, index) { ClusterId = clusterId }
                : data == 0 ? null
                : new EtcdData(master, logged > 0 && logged >= lastIndex ? logged : null);
        }
        catch (FormatException)
        {
            return data == 0 ? null : new EtcdData(master, null);
        }
    }

    private static (string Before, string After) Split(string text, string prefix) =>
        text.Split($"\n{prefix}\n", 2) is [var before, var after] ? (before, after) : (text, "");

    private static string Body(string output) =>
        output.StartsWith(Prefixes[0], StringComparison.Ordinal) ? output.Split('\n', Prefixes.Length + 1)[^1] : output;

    private static long Number(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
