using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Runtime;

/// <summary>Mirrors and CAs both as <c>hosts.toml</c> and as the earlier tables, because only the host knows which it needs.</summary>
internal sealed class ContainerdRegistries(string mark) : IRegistryConfiguration
{
    public Message Restarts => RegistryMessages.ContainerdRestarts;

    public string Server(Registry registry) => registry.Host == Registry.DockerHub ? "registry-1.docker.io" : registry.Host;

    public IEnumerable<Message> Check(IReadOnlyList<Registry> registries) => [];

    public string Functions(IReadOnlyList<Registry> registries)
    {
        var withCa = registries.Where(r => r.Ca is not null).ToList();
        var mirrored = registries.Where(r => r.Mirrors.Count > 0).ToList();
        var mirrors = RegistryText.Calls("mirrors", mirrored.Select(r => (r.Host, RegistryText.List(r.MirrorUrls().Select(Endpoint)))));
        var tls = RegistryText.Calls("table", withCa.Select(r => ($"configs.\"{Server(r)}\".tls", $"ca_file = \"{CaFile(r)}\"")));
        return ShellScript.Text(
            "containerd-registries",
            ("MARK", mark),
            ("CERTIFICATES", RegistryText.PutCertificates(registries, CaFile)),
            ("HOSTS", RegistryText.Calls("hosts", withCa.Union(mirrored).Select(r => (r.Host, HostsToml(r, withCa))))),
            ("TABLES", string.Join('\n', mirrors, tls))
        );
    }

    private string HostsToml(Registry registry, List<Registry> withCa)
    {
        // Up to 1.6, containerd ignores a file without the table "host".
        List<string> lines = [$"server = \"https://{Server(registry)}\"", .. Ca(registry.Host), "[host]"];
        foreach (var mirror in registry.MirrorUrls())
        {
            lines.AddRange([$"[host.\"{Endpoint(mirror)}\"]", "capabilities = [\"pull\", \"resolve\"]", .. Ca(mirror.Authority)]);
            lines.AddRange(Endpoint(mirror).EndsWith("/v2", StringComparison.Ordinal) ? [] : ["override_path = true"]);
        }

        return string.Join('\n', lines);

        IEnumerable<string> Ca(string host) => withCa.Where(r => r.Host == host).Select(r => $"ca = \"{CaFile(r)}\"");
    }

    // A project of Harbor follows the root of the API: /v2/NAME.
    private static string Endpoint(Uri mirror) =>
        mirror.AbsoluteUri.TrimEnd('/') + (mirror.AbsolutePath.Split('/').Contains("v2") ? "" : "/v2");

    private static string CaFile(Registry registry) => $"/etc/containerd/clusterpanel/{registry.Host}.crt";
}
