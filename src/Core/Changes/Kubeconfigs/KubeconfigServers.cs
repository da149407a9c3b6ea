using System.Globalization;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>The addresses of a cluster's API in the kubeconfigs of people.</summary>
public static class KubeconfigServers
{
    /// <summary>
    /// The addresses that a kubeconfig can use. The API server's certificate contains them, and users can reach them without an entry in a
    /// hosts file. The floating IP, the masters in the order in which they joined, then additional names.
    /// </summary>
    public static IReadOnlyList<string> Of(Cluster cluster) =>
        [
            .. new[] { cluster.Spec.FloatingIp }
                .OfType<string>()
                .Concat(cluster.Spec.ControlPlane.Select(m => m.Address))
                .Union(cluster.Spec.ExtraSans),
        ];

    /// <summary>The chosen address, and then that of each master, for the time when the first does not respond.</summary>
    /// <param name="name">Its name in the file.</param>
    /// <param name="server">The chosen address, or null for the first.</param>
    /// <exception cref="InvalidInputException">The certificate does not contain the address.</exception>
    internal static IReadOnlyList<(string Name, string Url)> Contexts(Cluster cluster, string name, string? server)
    {
        var servers = Of(cluster);
        server ??= servers.Count > 0 ? servers[0] : "";
        if (!servers.Contains(server))
        {
            throw new InvalidInputException("server", ChangesMessages.ServerNotInCertificate(server, servers));
        }

        var masters = cluster.Spec.ControlPlane.DistinctBy(m => m.NodeName).ToList();
        var others = masters is [var only] && only.Address == server ? [] : masters;
        return [(name, Url(server)), .. others.Select(m => ($"{name}-{m.NodeName}", Url(m.Address)))];

        string Url(string host) =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"https://{(host.Contains(':') ? $"[{host}]" : host)}:{cluster.Spec.ApiServerPort}"
            );
    }
}
