using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Etcd;

/// <summary>The members of etcd, as etcdctl prints them.</summary>
internal static class EtcdMemberList
{
    // A safe limit for parsing. etcd recommends at most seven members.
    private const int MaxMembers = 100;

    /// <summary>The member with a master's address, or null.</summary>
    public static EtcdMember? Of(IReadOnlyList<EtcdMember> members, ClusterMember master) =>
        members.FirstOrDefault(m => m.Serves(master.Address));

    /// <summary>The members in one line, for messages.</summary>
    public static Message Describe(IReadOnlyList<EtcdMember> members) => EtcdMessages.Members(members);

    /// <summary>Parses the output of <see cref="EtcdText.Members"/>.</summary>
    /// <exception cref="FormatException">The text is not the output of etcdctl.</exception>
    public static IReadOnlyList<EtcdMember> Parse(string output)
    {
        var parts = output.Split("\nhealth\n", 2);
        return Parse(parts[0], parts.Length == 2 ? parts[1] : "");
    }

    /// <summary>
    /// Parses the output of <c>etcdctl member list -w json</c>, or a member's response at <c>/members</c>, together with that of <c>etcdctl
    /// endpoint health --cluster -w json</c>.
    /// </summary>
    /// <exception cref="FormatException">The text is not the output of etcdctl.</exception>
    public static IReadOnlyList<EtcdMember> Parse(string memberList, string health)
    {
        var responses = Responses(health);
        return HostJson.Read<IReadOnlyList<EtcdMember>>(memberList, list => [
                .. list["members"]
                    .Required()
                    .Items(MaxMembers)
                    .Select(m =>
                    {
                        var endpointAlarms = m["clientURLs"]
                            .Items(MaxMembers)
                            .Select(u => u.Text())
                            .Where(responses.ContainsKey)
                            .Select(u => responses[u])
                            .ToList();
                        return new EtcdMember(
                            (m["ID"].IsThere ? m["ID"] : m["id"]).Required().Number().ToString("x", CultureInfo.InvariantCulture),
                            m["name"].Text(),
                            m["peerURLs"].Required().Items(MaxMembers).Select(u => u.Text()).FirstOrDefault() ?? "",
                            endpointAlarms.Count > 0
                        )
                        {
                            Learner = m["isLearner"].Flag(),
                            Alarms = endpointAlarms.FirstOrDefault(t => t.Count > 0) ?? [],
                        };
                    })
                    .DistinctBy(m => m.Id),
            ]);
    }

    // The endpoints that respond, with their active alarms. From 3.5 on, etcdctl reports "health": false for every endpoint during an
    // alarm, although each has responded.
    private static Dictionary<string, IReadOnlyList<EtcdAlarm>> Responses(string health) =>
        health.Trim().Length == 0 ? []
        : health.TrimStart().StartsWith("http", StringComparison.Ordinal) ? PlainResponses(health)
        : HostJson.Read(health, list =>
            list.Items(MaxMembers)
                .Select(e =>
                    (
                        Endpoint: e["endpoint"].Text(),
                        IsHealthy: e["health"].Flag(),
                        Alarms: EtcdAlarm.ParseHealthError(e["error"].Text(EtcdAlarm.LongestError))
                    )
                )
                .Where(e => e.IsHealthy || e.Alarms.Count > 0)
                .DistinctBy(e => e.Endpoint)
                .ToDictionary(e => e.Endpoint, e => e.Alarms)
        );

    // A host may have an etcdctl of its own, which cannot print this as JSON before 3.3.14.
    private static Dictionary<string, IReadOnlyList<EtcdAlarm>> PlainResponses(string health) =>
        health
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Take(MaxMembers)
            .Select(l =>
                l.Split(' ', 4) is [_, "is", "healthy:" or "unhealthy:", _] words
                    ? (Endpoint: words[0], IsHealthy: words[2] == "healthy:")
                    : throw new MalformedException(EtcdMessages.OutputInvalid)
            )
            .Where(e => e.IsHealthy)
            .DistinctBy(e => e.Endpoint)
            .ToDictionary(e => e.Endpoint, _ => (IReadOnlyList<EtcdAlarm>)[]);
}
