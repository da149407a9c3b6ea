using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

/// <summary>What a change to containerd must know about a node. Empty for one that has already changed.</summary>
/// <param name="Registries">The mirrors and CAs that Docker uses.</param>
/// <param name="Settings">Names of Docker's other settings that matter to pods.</param>
/// <param name="Containerd">The version of the owner's containerd, or null if the node gets the package's.</param>
/// <param name="Users">The containers that mount Docker's socket or its folder.</param>
internal sealed record DockerNode(
    IReadOnlyList<Registry> Registries,
    IReadOnlyList<string> Settings,
    string? Containerd,
    IReadOnlyList<(string Namespace, string Container, string Pod)> Users
)
{
    private const int Most = 500;
    private const int LongestName = 300;

    /// <summary>The space that the copies of its images can take: containerd keeps them packed and unpacked.</summary>
    public long NeededMiB { get; private init; }

    /// <summary>The space that can be used before kubelet evicts pods.</summary>
    public long RoomMiB { get; private init; }

    public static string Script(ClusterSpec spec)
    {
        var containerd = ContainerRuntimes.Of(RuntimeKind.Containerd);
        return ShellScript.Text(
            "read-docker-node",
            ("DATA", ContainerRuntimes.Of(RuntimeKind.Docker).Data),
            ("MARK", containerd.Mark()),
            ("DISK", spec.DataDirectory ?? containerd.Data)
        );
    }

    /// <exception cref="FormatException">A value is impossible.</exception>
    public static DockerNode Parse(string output)
    {
        var lines = HostAnswer.Lines(output);
        IReadOnlyList<string> Texts(string key, int longest = LongestName) =>
            HostAnswer.List(key, lines[key].Distinct().Select(line => HostAnswer.Text(key, line, longest)), Most);
        long MiB(string key) => HostAnswer.NumberOrZero(key, lines[key].FirstOrDefault(""), 1L << 40);
        return new(
            [
                .. Texts("mirror").Select(url => new Registry(Registry.DockerHub) { Mirrors = [url.TrimEnd('/')] }),
                .. Texts("insecure").Select(host => new Registry(host) { Mirrors = [$"http://{host}"] }),
                .. Texts("ca", 30_000).Select(line => line.Split(' ')).Select(words => new Registry(words[0]) { Ca = Pem(words[^1]) }),
            ],
            Texts("setting"),
            Texts("containerd") is [var version, ..] ? version : null,
            [.. Texts("mounts", 3 * LongestName).Select(l => l.Split(' ')).Where(w => w.Length == 3).Select(w => (w[0], w[1], w[2]))]
        )
        {
            NeededMiB = 2 * MiB("images"),
            RoomMiB = MiB("room"),
        };
    }

    private static string Pem(string base64) => RegistryRules.Certificates(Encoding.UTF8.GetString(Convert.FromBase64String(base64)));
}
