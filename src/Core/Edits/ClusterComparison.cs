using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Edits;

/// <summary>How a cluster differs from a spec.</summary>
internal sealed class ClusterComparison(ClusterSpec spec, IReadOnlyList<NodeComparison> nodes, IReadOnlyList<Message> unreachable)
{
    public ClusterSpec Spec => spec;

    /// <summary>The nodes that have responded.</summary>
    public IReadOnlyList<NodeComparison> Nodes => nodes;

    /// <summary>The places of each ID. ConfigMaps come first, so that what runs has the last word.</summary>
    public ILookup<string, Difference> ById { get; } = nodes.SelectMany(n => n.Differences).OrderBy(d => !d.IsOfMap).ToLookup(d => d.Id);

    /// <summary>The first place of each edit, except for edits that were kept where they are.</summary>
    public IReadOnlyList<Difference> Edits =>
        field ??= [.. ById.Select(g => g.First()).Where(d => spec.KeptEdits?.Contains(Origin(d).Id) != true)];

    /// <summary>The edit's counterpart in a ConfigMap, from where kubeadm brings it to the node again. Otherwise the edit itself.</summary>
    public Difference Origin(Difference edit) => ById[edit.InMap?.Id ?? ""].FirstOrDefault() ?? edit;

    /// <summary>True if later nodes should get it too: most nodes respond, and all of those have it.</summary>
    public bool IsEverywhere(Difference edit)
    {
        // A master without the manifest gets what the others have when that is reverted.
        var without = nodes.Where(n => n.Differences.Any(d => d.Target == edit.Target && d.IsDeletedManifest)).Select(n => n.Node);
        var concerned = (edit.Target == KubeadmPatches.Kubelet ? spec.Members : spec.ControlPlane.Except(without)).ToList();
        var all = nodes.Where(n => n.Problem is null || n.Differences.Count > 0).Select(n => n.Node).Intersect(concerned).ToList();
        var words = edit.ActualMeaning.Split(['[', ']', '(', ')', '/', ':', ',', '=']);
        return edit.Node is not { } node
            || (
                all.Count * 2 > concerned.Count
                && !all.Except(ById[edit.Id].Select(d => d.Node)).Any()
                // A single node has all values in common with itself.
                && (
                    ById[edit.Id].Count() > 1
                    || !(words.Contains(node.Address) || words.Contains(node.NodeName) || edit.Key == "providerID")
                )
            );
    }

    /// <summary>True if an API server could no longer read stored data without it.</summary>
    public bool HoldsKeys(Difference edit) =>
        edit.Target == Difference.File ? spec.ControlPlane.Any(m => EncryptionSettings.PathOn(m, spec) == edit.Key)
        : edit is { Target: ChangedComponents.ApiServer, Path: [ObjectShape.Volumes, _] } or { Path: ["apiServer", ObjectShape.Volumes, _] }
            ? MountsKeys(edit)
        : edit is { Key: "--" + EncryptionSettings.Flag, Actual: not null }
            && (!edit.IsOfMap || Edits.Any(d => !d.IsOfMap && d.InMap?.Id == edit.Id));

    public HandEdit Describe(Difference edit) =>
        ShownValues.Describe([.. ById[edit.Id]]) with
        {
            CanRevert = !HoldsKeys(edit) && edit.WhyNotReverted is null,
        };

    /// <param name="refused">Why edits cannot be kept, by their IDs.</param>
    /// <param name="readAt">When the reading began.</param>
    public HandEdits Describe(IReadOnlyDictionary<string, Message> refused, DateTimeOffset readAt) =>
        new(
            [.. Edits.Select(d => Describe(d) with { WhyNotKept = refused.GetValueOrDefault(d.Id) })],
            [.. unreachable, .. Problems(_ => true).Select(p => p.What)],
            readAt
        );

    public Risk Loss(Difference edit, Message why) => new(edit.Id, EditMessages.CannotBeKept(Describe(edit).Text, why));

    /// <summary>The risks of changing nodes that can have unknown edits.</summary>
    public IEnumerable<Risk> Problems(Func<ClusterMember, bool> changes) =>
        nodes
            .Where(n => n.Problem is not null && changes(n.Node))
            .Select(n => new Risk(n.ProblemName, EditMessages.NotCompared(n.Node.HostName, n.Problem!)));

    private bool MountsKeys(Difference volume) =>
        volume.Actual?.Find("mountPath")?.Value is { } folder
        && volume.Actual.Find("hostPath")?.Value != volume.Expected?.Find("hostPath")?.Value
        && Edits
            .Where(d => d.Key == "--" + EncryptionSettings.Flag)
            .Select(d => d.Actual?.Items?.LastOrDefault()?.Value)
            .Append(ComponentPaths.Of(spec, ChangedComponents.ApiServer).Flag(EncryptionSettings.Flag))
            .Any(file => file is not null && PodPaths.IsIn(file, folder));
}
