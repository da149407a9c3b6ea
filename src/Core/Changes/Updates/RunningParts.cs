using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

/// <summary>The parts that a cluster runs, as its nodes and its API report them.</summary>
internal sealed class RunningParts(
    ClusterSpec spec,
    IReadOnlyList<NodeState> nodes,
    IReadOnlyList<(ClusterMember Member, ILookup<string, string>? Answer, HostException? Error)> hosts,
    ILookup<string, string> images
)
{
    private const int LongestLine = 512;
    private const int MaxLines = 500;
    private static readonly string[] RuntimeParts = ["containerd", "runc", "cni-plugins"];

    /// <summary>The nodes whose versions are unknown.</summary>
    public IEnumerable<ClusterMember> Unread => hosts.Where(h => h.Answer is null).Select(h => h.Member);

    /// <exception cref="ConflictException">The master that has just read the cluster does not respond.</exception>
    public static async Task<RunningParts> ReadAsync(
        ClusterSpec spec,
        ClusterState state,
        MemberReader reader,
        CancellationToken cancellationToken
    )
    {
        var master = state.RespondingMaster(spec);
        var ofHosts = reader.RunAsync(spec.Members, PartMessages.Read, _ => NodeScript(spec), Parse, cancellationToken);
        var (_, images, error) = (await reader.RunAsync([master], PartMessages.Read, _ => ImagesScript(spec), Parse, cancellationToken))[0];
        var hosts = await ofHosts;
        if (images is null)
        {
            throw new ConflictException(error!.Reason);
        }

        return new(spec, state.Nodes, hosts, images);
    }

    public static string NodeScript(ClusterSpec spec) =>
        ShellScript.Text(
            "node-parts",
            ("MARK", ContainerRuntimes.Of(spec).Mark()),
            ("PARTS", spec.Runtime == RuntimeKind.Docker ? "dockerd" : string.Join(' ', RuntimeParts))
        );

    public static string ImagesScript(ClusterSpec spec)
    {
        var names = (spec.AddOns ?? []).SelectMany(a => a.Images).Select(i => $"-e {ShellText.Quote(PartVersion.NameOf(i) + ":")}");
        var repositories = string.Join(' ', names);
        if (repositories.Length == 0)
        {
            return RunningPodNetwork.Script;
        }

        var ofAddOns = ShellScript.Text("workload-images", ("KUBECTL", KubeadmText.Kubectl), ("REPOSITORIES", repositories));
        return $"{RunningPodNetwork.Script}\n{ofAddOns}";
    }

    /// <summary>All parts, each with its running versions and the version in a package.</summary>
    /// <param name="package">Null if the cluster's package is no longer registered.</param>
    public IReadOnlyList<ClusterPart> Beside(PackageManifest? package)
    {
        var versions = nodes.GroupBy(n => n.Version, n => n.Name).Select(same => new RunningVersion(same.Key, [.. same]));
        var etcd = package?.Images.Where(i => PartVersion.NameOf(i) == "etcd").Select(PartVersion.TagOf).MaxBy(PartVersion.Number);
        return
        [
            new(ClusterPartKind.Kubernetes, "Kubernetes", [.. versions], package?.Version.ToString()),
            new(ClusterPartKind.Kubernetes, "etcd", OnNodes("etcd"), etcd),
            .. Runtime(package),
            .. images["image"].TakeLast(1).Select(image => PodNetwork(image, package)),
            .. (spec.AddOns ?? []).Select(addOn => AddOn(addOn, package)),
        ];
    }

    private static ILookup<string, string> Parse(ClusterMember node, CommandResult result) =>
        HostAnswer.Read(node.HostName, PartMessages.Answer, result.Output, output =>
            HostAnswer
                .List("lines", HostAnswer.Lines(output).SelectMany(key => key.Select(value => (key.Key, Value: value))), MaxLines)
                .ToLookup(line => line.Key, line => result.Redactor.Clean(HostAnswer.Text("version", line.Value, LongestLine)))
        );

    private static string? Stated(PackageManifest? package, string part) =>
        package?.Parts.FirstOrDefault(p => p.Name == part)?.Version ?? (part == "containerd" ? package?.ContainerdVersion : null);

    private IEnumerable<ClusterPart> Runtime(PackageManifest? package)
    {
        if (spec.Runtime == RuntimeKind.Docker)
        {
            return [new(ClusterPartKind.Docker, "Docker", OnNodes("dockerd"), null)];
        }

        return RuntimeParts.Select(name => new ClusterPart(ClusterPartKind.Runtime, name, OnNodes(name), Stated(package, name)));
    }

    private List<RunningVersion> OnNodes(string part) =>
        [
            .. from host in hosts
            from line in host.Answer?[part].Take(1) ?? []
            group host.Member.NodeName by line into same
            let words = same.Key.Split(' ')
            select new RunningVersion(words[0], [.. same], words is [_, "own"]),
        ];

    private ClusterPart PodNetwork(string image, PackageManifest? package)
    {
        var pattern = $@"image: *[""']?(\S*/)?{Regex.Escape(PartVersion.NameOf(image))}:(?<tag>[-.\w]+)";
        var offered = package?.CniTexts?.Values.Select(text => Regex.Match(text, pattern).Groups["tag"]).FirstOrDefault(t => t.Success);
        return new(
            ClusterPartKind.PodNetwork,
            NetworkSupport.Of([.. images["image"]])?.Name ?? PartVersion.NameOf(image),
            [new(PartVersion.TagOf(image), [], spec.HasOwnNetwork || spec.OtherMaker is not null)],
            offered?.Value
        );
    }

    // The owner can have deleted an add-on, or given it another image.
    private ClusterPart AddOn(AddOn addOn, PackageManifest? package)
    {
        var repositories = addOn.Images.Select(Repository).ToList();
        var running = images["workload"].Where(i => repositories.Contains(Repository(i))).OrderBy(i => repositories.IndexOf(Repository(i)));
        var main = running.Select(PartVersion.NameOf).FirstOrDefault();
        var offered = package
            ?.AddOns.FirstOrDefault(a => a.Name == addOn.Name)
            ?.Images.FirstOrDefault(i => main is null || PartVersion.NameOf(i) == main);
        return new(
            ClusterPartKind.AddOn,
            addOn.Name,
            [.. running.Where(i => PartVersion.NameOf(i) == main).Select(i => new RunningVersion(PartVersion.TagOf(i), []))],
            offered is null ? null : PartVersion.TagOf(offered)
        );

        static string Repository(string image)
        {
            var full = ImageName.Full(image.Split('@')[0]);
            return full[..full.LastIndexOf(':')];
        }
    }
}
