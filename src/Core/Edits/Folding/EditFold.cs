using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Edits;

/// <summary>Turns edits by hand into settings, except for the content of files.</summary>
internal sealed class EditFold
{
    private readonly ClusterComparison _cluster;
    private readonly KubernetesVersion _version;

    /// <param name="spec">The settings that get the edits.</param>
    /// <param name="cluster">Where they were found.</param>
    /// <param name="edits">Those to keep.</param>
    /// <param name="version">The newest version that gets the settings.</param>
    public EditFold(ClusterSpec spec, ClusterComparison cluster, IEnumerable<Difference> edits, KubernetesVersion version)
    {
        (Spec, _cluster, _version) = (spec, cluster, version);
        // A volume can come back in another form after it was removed.
        foreach (var edit in edits.OrderBy(d => !d.IsOfMap).ThenBy(d => d.Actual is not null))
        {
            var origin = cluster.Origin(edit).Id;
            if ((origin == edit.Id ? Keep(edit) : Refused.GetValueOrDefault(origin)) is { } why)
            {
                Refused[edit.Id] = edit.Redactor.Clean(why);
            }
        }
    }

    public ClusterSpec Spec { get; private set; }

    /// <summary>Why edits cannot be kept, by their IDs.</summary>
    public Dictionary<string, Message> Refused { get; } = [];

    /// <summary>The new settings that kubeadm's ConfigMaps lack.</summary>
    public List<MapValue> Values { get; } = [];

    // Like the methods below, it returns why it cannot.
    private Message? Keep(Difference edit) =>
        edit switch
        {
            { IsCopy: true } => EditMessages.HidesManifest,
            { WhyNotReverted: { } why } => why,
            { IsDeletedManifest: true } => EditMessages.ManifestNeeded,
            { IsImage: true } => EditMessages.IsImage,
            { Target: Difference.File } => _cluster.IsEverywhere(edit) ? null : EditMessages.FilesDiffer,
            { Target: Difference.Manifests } or { IsOfMap: true, HasSecret: true } => KeepInPlace(edit),
            { HasSecret: true } => EditMessages.HasSecret,
            { Path: [] } => KeepDeletion(edit),
            // A server that has lost the flag cannot read what it wrote before.
            { Key: "--" + EncryptionSettings.Flag, Actual: null } => EditMessages.EncryptionRemoved,
            { InMap: { } map } when OwnValue.WhyNotIn(_version, MapValue.Of(map, edit.Actual), Spec.Version) is { } why => why,
            { IsOfMap: true } => TrySetMode(edit) || TrySet(edit) ? null : KeepInPlace(edit),
            _ => KeepInObject(edit),
        };

    // No change of the panel touches it, so it needs no other setting.
    private Message? KeepInPlace(Difference edit)
    {
        Spec = Spec with { KeptEdits = [.. Spec.KeptEdits ?? [], edit.Id] };
        return null;
    }

    private Message? KeepDeletion(Difference edit) =>
        edit.AddOn is not { } addOn || edit.Target != addOn.Prefix + addOn.Workload
            ? EditMessages.ObjectReturns
            : Take(addOn == KubeadmAddOn.KubeProxy ? Spec with { WithoutKubeProxy = true } : Spec with { WithoutCoreDns = true });

    private Message? KeepInObject(Difference edit)
    {
        var nodes = _cluster.IsEverywhere(edit) ? null : _cluster.ById[edit.Id].Select(d => d.Node!.NodeName).ToList();
        var patches = WithoutEarlier(edit, nodes);
        if (edit.Actual is null && !patches.SequenceEqual(Spec.Patches ?? []))
        {
            return Take(Spec with { Patches = patches.Count > 0 ? patches : null });
        }

        // A patch of the same field would win over the configuration.
        if (nodes is null && !EditPatch.MaySet(Spec, edit) && edit.InMap is { } map && TrySet(map))
        {
            Values.Add(MapValue.Of(map, edit.Actual));
            return null;
        }

        var patch = EditPatch.Of(edit) with { Nodes = nodes };
        return edit is { IsFlag: true, Actual: null } ? EditMessages.FlagRemoved
            : edit.IsFlag && AddsUp(edit) ? EditMessages.FlagAddsUp
            : PatchRules.Check(patch, Spec.Version) is [var why, ..] ? why
            : Take(Spec with { Patches = [.. patches, patch] });
    }

    // The patches, of which the one from an earlier edit of this field no longer applies to these nodes.
    private List<KubeadmPatch> WithoutEarlier(Difference edit, List<string>? nodes)
    {
        var earlier = EditPatch.Of(edit with { Expected = null, Actual = edit.Expected });
        return
        [
            .. (Spec.Patches ?? [])
                .Select(p =>
                    (p.Target, p.Text) == (earlier.Target, earlier.Text)
                        ? p with
                        {
                            Nodes = nodes is null ? [] : p.Nodes?.Except(nodes).ToList(),
                        }
                        : p
                )
                .Where(p => p.Nodes is not []),
        ];
    }

    // A flag with a list keeps its earlier items when it is repeated. In the named ones, the order counts too.
    private static bool AddsUp(Difference edit)
    {
        var (before, after) = (Items(edit.Expected), Items(edit.Actual));
        return edit.Key is "--authorization-mode" or "--service-account-issuer"
            || ((before.Count > 1 || edit.Key.EndsWith("-plugins", StringComparison.Ordinal)) && before.Except(after).Any());

        static List<string> Items(ConfigurationNode? flag) => flag?.Items is [.., var last] ? [.. last.Value!.Split(',')] : [];
    }

    private bool TrySetMode(Difference edit)
    {
        var modes = Enum.GetValues<KubeProxyMode>().Where(m => m.Setting() == edit.ActualMeaning).ToList();
        return edit is { Target: Difference.ProxyMap, Path: ["mode"] }
            && modes is [var mode]
            && Take(Spec with { KubeProxyMode = mode }) is null;
    }

    private bool TrySet(Difference ofMap)
    {
        var before = Spec.KubeadmConfiguration;
        Spec = Spec with { KubeadmConfiguration = OwnValue.Set(before, MapValue.Of(ofMap, ofMap.Actual), Spec.Version) };
        return Spec.KubeadmConfiguration != before;
    }

    private Message? Take(ClusterSpec spec)
    {
        // Patches can name nodes that have left, and a later change of settings must not be refused for their size.
        if (
            PatchRules.Check(spec, spec).ExceptBy(PatchRules.Check(Spec, Spec).Select(e => e.Field), e => e.Field).ToList()
            is [var error, ..]
        )
        {
            return error.Message;
        }

        Spec = spec;
        return null;
    }
}
