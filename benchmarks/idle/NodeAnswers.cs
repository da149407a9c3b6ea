using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Benchmarks;

/// <summary>What the script <c>node-program</c> prints on the nodes of a healthy cluster.</summary>
internal static class NodeAnswers
{
    public static void Write(string folder, ClusterSpec spec)
    {
        var etcd = spec.ControlPlane.Select((m, i) => (Id: i + 1, m.NodeName, Url: $"https://{m.Address}")).ToList();
        var members = etcd.Select(e => new
        {
            ID = e.Id,
            name = e.NodeName,
            peerURLs = new[] { e.Url + ":2380" },
            clientURLs = new[] { e.Url + ":2379" },
        });
        var status = etcd.Select(e => new
        {
            header = new { cluster_id = 1, member_id = e.Id },
            version = "3.4.13",
            dbSize = 20_000_000,
            leader = 1,
            raftIndex = 1000,
        });
        Dictionary<string, string> answers = new()
        {
            ["etcd-list"] = JsonSerializer.Serialize(new { members }),
            ["etcd-health"] = JsonSerializer.Serialize(etcd.Select(e => new { endpoint = e.Url + ":2379", health = true })),
            ["etcd-status"] = JsonSerializer.Serialize(status.Select(s => new { Status = s })),
            ["balancer"] = string.Join('\n', spec.ControlPlane.Select(m => $"master {m.Address} in 200 0 2").Prepend("mode nftables")),
            ["balancer-hash"] = $"{ApiLoadBalancer.ScriptHash}  {ApiLoadBalancer.ScriptPath}",
            ["version"] = $"Kubernetes {spec.Version}",
        };
        foreach (var member in spec.Members)
        {
            var api = member.Role == NodeRole.Worker ? spec.VirtualIp : member.Address;
            answers["hosts"] = $"{member.Address} {member.NodeName}\n{api} {spec.ApiServerName}";
            var node = Directory.CreateDirectory(Path.Combine(folder, member.Address)).FullName;

            // Another panel may be reading them.
            foreach (var (name, text) in answers.Where(a => !File.Exists(Path.Combine(node, a.Key))))
            {
                File.WriteAllText(Path.Combine(node, name), text + "\n");
            }
        }
    }
}
