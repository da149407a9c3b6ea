using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using YamlDotNet.Core;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Checks a cluster's patches, and whether it can do without kubeadm's add-ons.</summary>
internal static class PatchRules
{
    private const string Field = "patches";
    private const int MaxPatches = 1000;
    private const int MaxErrors = 20;
    private const int MaxLength = 16 * 1024;
    private const int MaxTotalLength = 64 * 1024;

    // With other values, kubelet starts, but pods or the panel's steps fail.
    private static readonly string[] FixedForKubelet = ["cgroupDriver", "port", "staticPodPath"];

    /// <summary>The invalid fields.</summary>
    /// <param name="stored">The cluster before a change. Its patches can name nodes that have left.</param>
    public static IEnumerable<FieldError> Check(ClusterSpec spec, ClusterSpec? stored) =>
        KubeadmAddOn
            .All.Where(a => !a.IsIn(spec) && !spec.Version.IsAtLeast(1, 19))
            .Select(a => new FieldError(
                a == KubeadmAddOn.KubeProxy ? "withoutKubeProxy" : "withoutCoreDns",
                PatchMessages.AddOnNeeded(a.Name)
            ))
            .Concat(CheckEach(spec, p => CheckText(p, spec.Version, stored).Concat(CheckNodes(p, spec, stored))));

    /// <summary>Checks the patches of a new cluster whose nodes have no names yet.</summary>
    public static IEnumerable<FieldError> CheckTexts(ClusterSettings settings, KubernetesVersion version) =>
        CheckEach(settings, p => CheckText(p, version, null));

    /// <summary>Why a version of Kubernetes cannot have a patch. Empty if it can.</summary>
    public static IReadOnlyList<Message> Check(KubeadmPatch patch, KubernetesVersion version)
    {
        var error =
            !KubeadmPatches.Targets.Contains(patch.Target) ? PatchMessages.TargetUnknown(string.Join(", ", KubeadmPatches.Targets))
            : !Enum.IsDefined(patch.Type) ? PatchMessages.TypeUnknown
            : KubeadmPatches.StaticPods.Contains(patch.Target) && !version.IsAtLeast(1, 19) ? PatchMessages.VersionTooOld
            : patch.Text.Length > MaxLength || patch.Text.Any(c => char.IsControl(c) && c is not ('\n' or '\r' or '\t'))
                ? PatchMessages.TextInvalid(MaxLength)
            : null;
        if (error is not null)
        {
            return [error];
        }

        List<ConfigurationNode> documents;
        try
        {
            documents = ConfigurationText.Read(patch.Text);
        }
        catch (Exception e)
        {
            // The library throws exceptions of several types.
            return [e is YamlException yaml ? PatchMessages.NotYamlAt(yaml.Start.Line) : PatchMessages.NotYaml];
        }

        if (
            documents is not [var document]
            || (patch.Type == PatchType.Json ? document.Items?.All(IsOperation) != true : document.Fields is null)
        )
        {
            return [patch.Type == PatchType.Json ? PatchMessages.NotOperations : PatchMessages.NotMap];
        }

        var values = Values(document);
        return patch.Target == KubeadmPatches.Kubelet ? CheckKubelet(values, version) : CheckObject(patch.Target, values);
    }

    /// <summary>What a valid patch sets, as a map. The position of an item in a JSON patch is a key there.</summary>
    public static ConfigurationNode Values(ConfigurationNode patch)
    {
        var values = patch.Items is null ? patch : ConfigurationNode.Map();
        foreach (var operation in (patch.Items ?? []).Where(o => o.Find("op")!.Value != "test"))
        {
            var keys = operation.Find("path")!.Value!.Split('/').Skip(1).Reverse();
            values.Add(
                keys.Aggregate(operation.Find("value") ?? ConfigurationNode.Literal("null"), (node, key) =>
                    ConfigurationNode.Map((key, node))
                )
            );
        }

        return values;
    }

    private static IEnumerable<FieldError> CheckEach(ClusterSettings settings, Func<KubeadmPatch, IEnumerable<Message>> check)
    {
        var patches = settings.Patches ?? [];
        var errors =
            patches.Count > MaxPatches || patches.Sum(p => (long)p.Text.Length) > MaxTotalLength
                ? [PatchMessages.TooMany(MaxPatches, MaxTotalLength)]
                : patches.SelectMany((p, i) => check(p).Select(e => PatchMessages.InPatch(i + 1, e)));
        return errors.Take(MaxErrors).Select(e => new FieldError(Field, e));
    }

    // A text that the cluster already has must not prevent other changes.
    private static IReadOnlyList<Message> CheckText(KubeadmPatch patch, KubernetesVersion version, ClusterSpec? stored) =>
        stored?.Patches?.Any(p => p.Text == patch.Text) != true && PastedYaml.FirstFlaw(patch.Text) is { } flaw
            ? [flaw]
            : Check(patch, version);

    private static bool IsOperation(ConfigurationNode item) =>
        item.Find("path")?.Value is ['/', ..] and { Length: <= 512 }
        && item.Find("op")?.Value switch
        {
            "add" or "replace" or "test" => item.Find("value") is not null,
            "move" or "copy" => item.Find("from")?.Value is ['/', ..],
            var other => other == "remove",
        };

    private static List<Message> CheckKubelet(ConfigurationNode values, KubernetesVersion version)
    {
        // kubelet would ignore a field that it does not know.
        var check = new ConfigurationCheck(ConfigurationFields.Kubelet, version);
        check.Copy(Settings(values));
        return [.. FixedForKubelet.Where(values.Fields!.ContainsKey).Select(PatchMessages.FieldFixed), .. check.Errors];
    }

    // Without what is removed, and without single items of lists.
    private static ConfigurationNode Settings(ConfigurationNode node) =>
        node.Fields is null
            ? node
            : ConfigurationNode.Map(
                node.Fields.Where(f => f.Key is not ("apiVersion" or "kind") && !f.Value.IsNull)
                    .Where(f => f.Value.Fields?.Keys.Any(k => k == "-" || k.All(char.IsAsciiDigit)) != true)
                    .Select(f => (f.Key, Settings(f.Value)))
            );

    private static List<Message> CheckObject(string target, ConfigurationNode values)
    {
        var (name, containers) = KubeadmPatches.StaticPods.Contains(target)
            ? (target, values.Find("spec.containers"))
            : (KubeadmAddOn.All.Single(a => a.Targets.Contains(target)).Name, values.Find("spec.template.spec.containers"));
        var own = containers?.Items?.Find(c => c.Find("name")?.Value == name) ?? containers?.Find("0");
        return own?.Find("image") is null ? [] : [PatchMessages.ImageFixed(name)];
    }

    private static IEnumerable<Message> CheckNodes(KubeadmPatch patch, ClusterSpec spec, ClusterSpec? stored)
    {
        if (patch.Nodes is null)
        {
            return [];
        }

        var isOfMasters = KubeadmPatches.StaticPods.Contains(patch.Target);
        var known = (isOfMasters ? spec.ControlPlane : spec.Members)
            .Select(m => m.NodeName)
            .Concat((stored?.Patches ?? []).Where(p => p.Target == patch.Target).SelectMany(p => p.Nodes ?? []));
        return !isOfMasters && patch.Target != KubeadmPatches.Kubelet ? [PatchMessages.NotForNodes]
            : patch.Nodes.Count == 0 ? [PatchMessages.NoNodes]
            : patch
                .Nodes.Except(known)
                .Select(InputText.Shown)
                .Select(n => isOfMasters ? PatchMessages.MasterUnknown(n) : PatchMessages.NodeUnknown(n));
    }
}
