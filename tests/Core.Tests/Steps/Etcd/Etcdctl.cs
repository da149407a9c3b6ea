using System.Globalization;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Output of etcdctl 3.4, as the command that reads members prints it.</summary>
internal static class Etcdctl
{
    /// <summary>Members h1 to hN; a name with <c>!</c> is unhealthy, one with <c>?</c> has not started.</summary>
    public static string Members(params string[] members)
    {
        var list = members
            .Select(m =>
                (
                    Name: m.TrimEnd('!', '?'),
                    Number: int.Parse(m.TrimEnd('!', '?')[1..], CultureInfo.InvariantCulture),
                    Started: !m.EndsWith('?'),
                    Healthy: !m.EndsWith('!')
                )
            )
            .Select(m => (m.Name, m.Number, m.Started, Healthy: m.Healthy && m.Started))
            .ToList();
        var json = string.Join(
            ',',
            list.Select(m =>
            {
                var name = m.Started ? $"\"name\":\"{m.Name}\"," : "";
                var client = m.Started ? $",\"clientURLs\":[\"https://10.0.0.{10 + m.Number}:2379\"]" : "";
                return $$"""{"ID":{{m.Number + 170}},{{name}}"peerURLs":["https://10.0.0.{{10 + m.Number}}:2380"]{{client}}}""";
            })
        );
        var health = string.Join(
            ',',
            list.Where(m => m.Started)
                .Select(m =>
                    $$"""{"endpoint":"https://10.0.0.{{10 + m.Number}}:2379","health":{{(m.Healthy ? "true" : "false")}},"took":"9.1ms"}"""
                )
        );
        return $$"""{"header":{"cluster_id":14841639068965178418,"member_id":171,"raft_term":2},"members":[{{json}}]}"""
            + $"\n\nhealth\n[{health}]\n";
    }

    /// <summary>
    /// Output of the command that reads a cluster's etcd, with version 3.5, when the database of h1, the leader, has reached its quota of 4
    /// GiB.
    /// </summary>
    public static string Full(params string[] members)
    {
        var numbers = members.Select(m => int.Parse(m[1..], CultureInfo.InvariantCulture)).ToList();
        var status = string.Join(
            ',',
            numbers.Select(n => Status(n, leader: 1, "3.5.30", 2147500032, "\"errors\":[\"memberID:171 alarm:NOSPACE \"],"))
        );
        return Alarmed("NOSPACE", members) + $"\nstatus\n[{status}]\n\nquota\n4294967296\n";
    }

    /// <summary>Output of the same command for healthy members, with their versions. The first one is the leader.</summary>
    public static string Running(params (string Member, string Version)[] members)
    {
        var status = members.Select(m => Status(int.Parse(m.Member[1..], CultureInfo.InvariantCulture), leader: 1, m.Version, 2097152));
        return Members([.. members.Select(m => m.Member)]) + $"\nstatus\n[{string.Join(',', status)}]\n\nquota\n\n";
    }

    /// <summary>The status of an endpoint, h1 to hN, as etcdctl 3.4 and 3.5 print it.</summary>
    public static string Status(int member, int leader, string version, long size, string errors = "")
    {
        var header = $$"""{"cluster_id":14841639068965178418,"member_id":{{170 + member}},"revision":900,"raft_term":2}""";
        var raft = $"\"leader\":{170 + leader},\"raftIndex\":1000,\"raftTerm\":2,\"raftAppliedIndex\":1000";
        var rest = $"\"version\":\"{version}\",\"dbSize\":{size},{raft},{errors}\"dbSizeInUse\":1048576";
        return $$$"""{"Endpoint":"https://10.0.0.{{{10 + member}}}:2379","Status":{"header":{{{header}}},{{{rest}}}}}""";
    }

    /// <summary>Members as etcdctl prints them from 3.5 on while an alarm is active: it reports all of them as unhealthy.</summary>
    public static string Alarmed(string alarm, params string[] members) =>
        Members(members)
            .Replace(
                "\"health\":true,\"took\":\"9.1ms\"",
                $"\"health\":false,\"took\":\"9.1ms\",\"error\":\"Active Alarm(s): {alarm} \"",
                StringComparison.Ordinal
            );
}
