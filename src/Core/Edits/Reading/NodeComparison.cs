using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using YamlDotNet.Core;

namespace ClusterPanel.Core.Edits;

/// <summary>How a node differs from what its own kubeadm writes from a spec.</summary>
/// <param name="Differences">Its own, and those of the cluster's objects if it has compared them.</param>
/// <param name="Problem">Why there can be more, or null.</param>
internal sealed record NodeComparison(ClusterMember Node, IReadOnlyList<Difference> Differences, Message? Problem)
{
    private const int MaxDifferences = 500;

    // More than ten times a manifest.
    private const int MaxLength = 64 * 1024;

    /// <summary>The name by which users accept the loss of what <see cref="Problem"/> hides.</summary>
    public string ProblemName => $"edits:{Node.NodeName}";

    /// <param name="spec">The settings. Their patches are in the runner's command.</param>
    /// <param name="files">What the node has.</param>
    /// <param name="objects">The output of <see cref="EditCommands.Objects"/>, or null to skip the cluster's objects.</param>
    /// <param name="run">Runs commands on the node.</param>
    /// <exception cref="HostException">The node does not respond, or its output is invalid.</exception>
    public static async Task<NodeComparison> CreateAsync(ClusterSpec spec, NodeFiles files, string? objects, EditCommands.Runner run)
    {
        files = files.WithRepositoryOf(objects);
        var node = files.Node;
        var addOns = KubeadmAddOn.All.Where(a => a.IsIn(spec) && objects is not null && node.Role == NodeRole.ControlPlane).ToList();
        var written = "";
        foreach (var (version, kubeadm) in files.Kubeadms)
        {
            var configuration = InitConfiguration.Text(spec with { Version = version }, node, files.Repository ?? "registry.k8s.io");
            var result = await run(EditCommands.Render, $"{kubeadm} {string.Join(' ', addOns.Select(a => a.Name))}\n{configuration}\n");
            if (!result.Succeeded && version == files.Version)
            {
                return new(node, [], EditCommands.Error(result));
            }

            // The upgrade checks name the settings that a new kubeadm refuses.
            written += result.Succeeded ? result.Output : "";
        }

        return HostAnswer.Read(node.HostName, EditMessages.Answer, written + objects, _ =>
            Of(spec, files, objects, EditCommands.Sections(written))
        );
    }

    private static NodeComparison Of(ClusterSpec spec, NodeFiles files, string? objects, ILookup<string, string> written)
    {
        List<Difference> found = [.. Strays(Difference.Copy), .. Strays("stray")];
        found.AddRange(
            from flag in files.Sections["unit"].SelectMany(s => s.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            let parts = flag.Split('=', 2)
            // Of other settings than flags, hosts send only the names.
            let value = parts.ElementAtOrDefault(1) ?? (flag.StartsWith('-') ? "" : Redactor.Mask)
            select new Difference(Difference.Unit, [parts[0]], null, ConfigurationNode.Text(value), files.Node)
        );
        found.AddRange(
            from pod in KubeadmPatches.StaticPods
            where files.Node.Role == NodeRole.ControlPlane && written.Contains(pod) && !files.Sections.Contains(pod)
            select new Difference(pod, [], null, null, files.Node)
        );
        Message? problem = null;
        foreach (var target in KubeadmPatches.StaticPods.Append(KubeadmPatches.Kubelet))
        {
            CompareText(target, files.Sections[target].FirstOrDefault(), written[target], files.Node);
        }

        if (objects is not null)
        {
            CompareObjects(ConfigurationText.Read(objects).FirstOrDefault()?.Find("items")?.Items ?? []);
        }

        var masked = found.Select(d => d with { Redactor = files.Result.Redactor });
        return new(files.Node, HostAnswer.List(EditMessages.Answer, masked, MaxDifferences), problem);

        IEnumerable<Difference> Strays(string kind) =>
            files
                .Sections[kind]
                .Select(name => new Difference(Difference.Manifests, [name], null, ConfigurationNode.Text(kind), files.Node));

        void CompareObjects(List<ConfigurationNode> items)
        {
            // Of kubelet's ConfigMaps, the last is the newest.
            foreach (var (target, map) in Difference.Maps)
            {
                var texts =
                    map == SettingsMap.KubeProxy ? written["kubeproxyconfigmap"].Select(t => Data(Parse(t), map)!) : written[target];
                CompareText(target, items.Select(i => Data(i, map)).LastOrDefault(t => t is not null), texts, null);
            }

            foreach (var addOn in KubeadmAddOn.All)
            {
                // An upgrade keeps the Corefile, so only its absence counts.
                foreach (var target in addOn.Targets.Union([addOn.Prefix + "configmap"]).Where(written.Contains))
                {
                    var expected = written[target].Select(Parse).ToList();
                    if (items.Find(i => Identity(i) == Identity(expected[0])) is { } live)
                    {
                        Compare(target, live, addOn.Targets.Contains(target) ? expected : [], null);
                        continue;
                    }

                    found.Add(new(target, [], ConfigurationNode.Text(Identity(expected[0])), null, null));
                    if (target == addOn.Prefix + addOn.Workload)
                    {
                        break;
                    }
                }
            }
        }

        void CompareText(string target, string? text, IEnumerable<string> expected, ClusterMember? node)
        {
            try
            {
                Compare(target, Parse(text ?? ""), text is null ? [] : expected.Select(Parse), node);
            }
            catch (Exception e) when (e is FormatException or YamlException)
            {
                problem = EditMessages.NotParsed(target);
            }
        }

        // The kubeadm that has written an object is the one from which it differs least.
        void Compare(string target, ConfigurationNode live, IEnumerable<ConfigurationNode> expected, ClusterMember? node) =>
            found.AddRange(
                expected.Select(e => ExpectedDifferences.Remove([.. ObjectDiff.Of(target, e, live, node)], spec, files)).MinBy(d => d.Count)
                    ?? []
            );
    }

    private static ConfigurationNode Parse(string text) =>
        text.Length > MaxLength
            ? throw new MalformedException(HostsMessages.AnswerTooLong(MaxLength))
            : ConfigurationText.Read(text).FirstOrDefault() ?? ConfigurationNode.Map();

    private static string Identity(ConfigurationNode item) => $"{item.Find("kind")?.Value} {item.Find("metadata.name")?.Value}";

    private static string? Data(ConfigurationNode item, SettingsMap map) => item.Find("data")?.Fields?.GetValueOrDefault(map.Key)?.Value;
}
