using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Runtime;

/// <summary>Docker has mirrors only for Docker Hub, and sends them that login instead of their own (moby/moby#42022).</summary>
internal sealed class DockerRegistries(string mark) : IRegistryConfiguration
{
    public Message Restarts => RegistryMessages.KubeletRestarts;

    public string Server(Registry registry) => registry.Host == Registry.DockerHub ? "https://index.docker.io/v1/" : registry.Host;

    public IEnumerable<Message> Check(IReadOnlyList<Registry> registries)
    {
        foreach (var registry in registries.Where(r => r.Mirrors.Count > 0))
        {
            if (registry.Host != Registry.DockerHub || registry.MirrorUrls().Any(m => m.AbsolutePath != "/"))
            {
                yield return RegistryMessages.DockerMirrorsOnlyHub(registry.Host);
            }
            else if (registries.Any(r => r.User is not null && (r == registry || registry.MirrorUrls().Any(m => m.Authority == r.Host))))
            {
                yield return RegistryMessages.DockerMirrorWithLogin;
            }
        }
    }

    public string Functions(IReadOnlyList<Registry> registries) =>
        ShellScript.Text(
            "docker-registries",
            ("MARK", mark),
            ("CERTIFICATES", RegistryText.PutCertificates(registries, r => $"/etc/docker/certs.d/{r.Host}/clusterpanel.crt")),
            ("MIRRORS", ShellText.Quote(RegistryText.List(registries.SelectMany(r => r.MirrorUrls()).Select(m => m.AbsoluteUri))))
        );
}
