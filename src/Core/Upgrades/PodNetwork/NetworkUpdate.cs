using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What a new manifest changes in the live objects of a pod network.</summary>
internal sealed partial class NetworkUpdate
{
    /// <summary>The DaemonSet's annotation from the start of an update until its end or rollback.</summary>
    public const string Mark = "clusterpanel.io/updating";

    private const int Context = 3;

    /// <param name="old">The objects of the manifest that the cluster got, or null if the panel no longer has it.</param>
    /// <param name="live">The objects of the cluster that the new manifest names.</param>
    /// <param name="wanted">The objects of the new manifest.</param>
    /// <exception cref="ConflictException">The new manifest is that of another network.</exception>
    public NetworkUpdate(IReadOnlyList<NetworkObject>? old, IReadOnlyList<NetworkObject> live, IReadOnlyList<NetworkObject> wanted)
    {
        var daemonSet = wanted.Where(o => o.IsOnNodes).ToList() is [var only]
            ? only
            : throw new ConflictException(NetworkUpdateMessages.NoSingleDaemonSet);
        Added = [.. wanted.ExceptBy(live.Select(o => o.Title), o => o.Title)];
        if (Added.Contains(daemonSet))
        {
            throw new ConflictException(NetworkUpdateMessages.OtherNetwork(daemonSet.Title));
        }

        foreach (var (present, next) in live.Join(wanted, o => o.Title, o => o.Title, (present, next) => (present, next)))
        {
            var before = next == daemonSet ? WithoutMark(present, next) : present;
            var merge = new ThreeWayMerge();
            var earlier = old?.FirstOrDefault(o => o.Title == present.Title) ?? before;
            var content = KeepSelector(before, merge.Merge([], earlier.Content, before.Content, next.Content)!);
            Pairs.Add((before, before with { Content = content }));
            Conflicts.AddRange(merge.Conflicts.Select(path => (present, path)));
        }

        DaemonSet = Pairs.Find(p => p.Before.Title == daemonSet.Title);
        var (now, then) = (Encapsulation(Pairs.Select(p => p.Before)), Encapsulation(Pairs.Select(p => p.After)));
        if (now.FirstOrDefault(setting => then.GetValueOrDefault(setting.Key, setting.Value) != setting.Value) is { Key: { } name } changed)
        {
            throw new ConflictException(NetworkUpdateMessages.OtherEncapsulation(name, changed.Value, then[name]));
        }
    }

    /// <summary>Each object that exists, before and after the update.</summary>
    public List<(NetworkObject Before, NetworkObject After)> Pairs { get; } = [];

    /// <summary>The pair whose pods run the network on the nodes.</summary>
    public (NetworkObject Before, NetworkObject After) DaemonSet { get; }

    /// <summary>The objects that do not exist yet.</summary>
    public IReadOnlyList<NetworkObject> Added { get; }

    /// <summary>The owner's changes that the update overwrites.</summary>
    public List<(NetworkObject Object, string Path)> Conflicts { get; } = [];

    /// <summary>True if an earlier update has neither ended nor gone back.</summary>
    public bool IsUnfinished { get; private set; }

    /// <summary>The lines that change, in the form of <see cref="LineDiff"/>. Empty if none does.</summary>
    public string Difference()
    {
        var text = new StringBuilder();
        var pairs = Pairs.Select(p => (p.Before.Title, Old: Yaml(p.Before), New: Yaml(p.After)));
        foreach (var (title, old, now) in pairs.Concat(Added.Select(o => (o.Title, Old: "", New: Yaml(o)))).Where(p => p.Old != p.New))
        {
            var lines = LineDiff.Of(old, now).Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var near = lines.Select((_, i) => lines.Take(i + Context + 1).Skip(i - Context).Any(l => l[0] != ' ')).ToList();
            var shown = lines
                .Select(
                    (line, i) =>
                        near[i] ? line
                        : i > 0 && near[i - 1] ? " …"
                        : null
                )
                .OfType<string>();
            text.Append(" # ").Append(title).Append('\n').AppendJoin('\n', shown).Append('\n');
        }

        return text.ToString();

        static string Yaml(NetworkObject of) => ShownYaml.Of(of.Content);
    }

    // The strategy of an unfinished update is not the owner's.
    private NetworkObject WithoutMark(NetworkObject live, NetworkObject wanted)
    {
        var content = ConfigurationText.Quoted(live.Content);
        IsUnfinished = content.Find("metadata.annotations")!.Fields!.Remove(Mark);
        if (IsUnfinished)
        {
            content.Find("spec")!.Fields!["updateStrategy"] = wanted.Content.Find("spec.updateStrategy")
                ?? Map(("type", Text("RollingUpdate")));
        }

        return live with
        {
            Content = content,
        };
    }

    // No selector can change, but Flannel's has: flannel-io/flannel#1756.
    private static ConfigurationNode KeepSelector(NetworkObject live, ConfigurationNode merged)
    {
        if (live.Kind is not ("DaemonSet" or "Deployment") || live.Content.Find("spec.selector") is not { } selector)
        {
            return merged;
        }

        // A copy, because the parts that stay are those of the live object.
        merged = ConfigurationText.Quoted(merged);
        merged.Find("spec")!.Fields!["selector"] = selector;
        merged.Find("spec.template")!.Add(Map(("metadata", Map(("labels", selector.Find("matchLabels") ?? Map())))));
        return merged;
    }

    // Nodes with different values could not reach each other's pods.
    private static Dictionary<string, string> Encapsulation(IEnumerable<NetworkObject> objects) =>
        objects
            .SelectMany(o =>
                o.PodItems("containers").SelectMany(c => c.Find("env")?.Pairs ?? []).Concat(o.Content.Find("data")?.Pairs ?? [])
            )
            .Where(p => p.Name is "CALICO_IPV4POOL_IPIP" or "CALICO_IPV4POOL_VXLAN" or "calico_backend" or "net-conf.json")
            .DistinctBy(p => p.Name)
            .ToDictionary(p => p.Name, p => p.Name == "net-conf.json" ? FlannelBackend().Match(p.Value).Groups[1].Value : p.Value);

    [GeneratedRegex(@"""Type""\s*:\s*""([^""]*)", RegexOptions.CultureInvariant)]
    private static partial Regex FlannelBackend();
}
