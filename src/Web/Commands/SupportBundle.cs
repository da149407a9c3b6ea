using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>What a bug report needs. It has only answers of the API, so it has no secret that the API would not show.</summary>
internal static class SupportBundle
{
    private const int Deployments = 3;
    private const int HealthyWorkers = 3;
    private static readonly string[] OfCluster = ["state", "etcd", "loadbalancers", "certificates", "history", "warnings", "failing-pods"];
    private static readonly string[] OfNode = ["usage", "conditions", "pods", "logs/kubelet"];

    public static async Task WriteAsync(PanelClient api, ClusterAnswer cluster, Stream to)
    {
        await using var gzip = new GZipStream(to, CompressionLevel.Optimal, leaveOpen: true);
        await using var tar = new TarWriter(gzip, leaveOpen: true);
        foreach (var (name, route) in await PartsAsync(api, cluster))
        {
            using var content = new MemoryStream();
            var file = name + ".json";
            try
            {
                await api.DownloadAsync(route, content);
            }
            catch (CommandException e)
            {
                // The report also records that a source does not respond.
                file = name + ".error.txt";
                content.SetLength(0);
                await content.WriteAsync(Encoding.UTF8.GetBytes(e.Message + "\n"), api.Stop);
            }

            content.Position = 0;
            await tar.WriteEntryAsync(
                new PaxTarEntry(TarEntryType.RegularFile, $"{cluster.Name}/{file}") { DataStream = content },
                api.Stop
            );
        }
    }

    private static async Task<List<(string Name, string Route)>> PartsAsync(PanelClient api, ClusterAnswer cluster)
    {
        var root = $"/clusters/{cluster.Id}";
        List<(string, string)> parts = [("version", "/version"), ("cluster", root), .. OfCluster.Select(p => (p, $"{root}/{p}"))];
        var named = cluster.Members.Where(m => m.Role != NodeRole.Worker || cluster.Health.Findings.Any(f => f.HostId == m.HostId));
        foreach (var node in named.Union(cluster.Members.Where(m => m.Role == NodeRole.Worker).Take(HealthyWorkers)))
        {
            var pods = node.Role == NodeRole.Worker ? [] : Core.Pki.RenewableCertificate.Components;
            parts.Add(($"nodes/{node.NodeName}/host", $"/hosts/{node.HostId}"));
            parts.AddRange(
                OfNode.Concat(pods.Select(p => $"logs/{p}")).Select(p => ($"nodes/{node.NodeName}/{p}", $"{root}/nodes/{node.HostId}/{p}"))
            );
        }

        foreach (var deployment in (await api.ListAsync<DeploymentAnswer>("/deployments", $"cluster={cluster.Id}")).Take(Deployments))
        {
            var route = $"/deployments/{deployment.Id}";
            parts.AddRange([
                (route[1..], route),
                ($"{route[1..]}/stages", $"{route}/stages"),
                ($"{route[1..]}/log", $"{route}/logs?take={Core.Engine.LogQuery.MaxLines}"),
            ]);
        }

        return parts;
    }
}
