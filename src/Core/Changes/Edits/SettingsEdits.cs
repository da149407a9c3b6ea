using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>Edits by hand in a change of settings. Each is kept, unless it is reverted or the change sets the same field.</summary>
internal static class SettingsEdits
{
    /// <param name="wanted">The stored settings with the user's changes.</param>
    /// <param name="complete">Adds what else the change must write.</param>
    /// <exception cref="InvalidInputException">An edit to revert does not exist.</exception>
    /// <exception cref="ConflictException">The change would lose an edit.</exception>
    public static async Task<(SettingsChange Change, EditHandling Edits)> ForSettingsAsync(
        this FoundEdits found,
        ChangeSettings request,
        ClusterSpec wanted,
        Func<SettingsChange, Task<SettingsChange>> complete,
        CancellationToken cancellationToken
    )
    {
        var (agreed, overridden) = await SetByUserAsync(found, wanted, cancellationToken);
        var cluster = found.Cluster;
        var reverted = Reverted(cluster, request.Revert);
        found.ThrowIfKeysGo(reverted);
        List<Difference> undone = [.. reverted.Union(overridden)];
        var kept = await found.KeepAsync(cluster.Edits.Except(undone).Except(agreed), wanted.Version, cancellationToken);

        // Nodes also get the edits that only a ConfigMap had.
        var before = cluster.ById.SelectMany(g => g).Select(d => d.Place).ToHashSet();
        var rewritten = undone.SelectMany(d => cluster.ById[d.Id]).Concat((kept.Known ?? []).Where(d => !before.Contains(d.Place)));
        var wantedWithEdits = await found.AddKeptAsync(wanted, cancellationToken);
        var requested = new SettingsChange(WithUnknownContent(kept.Spec, undone), wantedWithEdits)
        {
            Rewritten = [.. rewritten.Select(d => (d.Node?.NodeName ?? "", d.Target == KubeadmPatches.Kubelet ? "kubelet" : d.Target))],
        };
        var change = await complete(requested);
        var lost = found.Refused.Where(edit => cluster.ById[edit.Id].Any(d => IsLost(d, change))).ToList();
        found.ThrowUnlessAccepted(lost, change.Rewrites, request);
        return (change, found.Complete(kept, [.. undone, .. lost]));
    }

    // An edit is reverted both in its ConfigMap and on the nodes, or it would come back.
    private static List<Difference> Reverted(ClusterComparison cluster, IReadOnlyList<string> ids)
    {
        var unknown = ids.Except(cluster.Edits.Select(d => d.Id)).Take(1);
        InvalidInputException.ThrowIfAny([.. unknown.Select(id => new FieldError("revert", EditMessages.Unknown(InputText.Shown(id))))]);
        if (ids.Select(id => cluster.ById[id].First().WhyNotReverted).OfType<Message>().FirstOrDefault() is { } why)
        {
            throw new InvalidInputException("revert", why);
        }

        var origins = ids.Select(id => cluster.Origin(cluster.ById[id].First()).Id).ToHashSet();
        return [.. cluster.Edits.Where(d => origins.Contains(cluster.Origin(d).Id))];
    }

    // The edits of fields that the new settings change too. They agree if kubeadm now writes the edited value, and are overridden if not.
    private static async Task<(List<Difference> Agreed, List<Difference> Overridden)> SetByUserAsync(
        FoundEdits found,
        ClusterSpec wanted,
        CancellationToken cancellationToken
    )
    {
        var cluster = found.Cluster;
        if (cluster.Edits.Count == 0)
        {
            return ([], []);
        }

        var then = await found.CompareAsync(wanted, cancellationToken);
        if (found.NewProblem(then) is { } problem)
        {
            throw new ConflictException(problem);
        }

        var untouched = then.ById.SelectMany(g => g).Select(d => (d.Place, d.ExpectedMeaning)).ToHashSet();
        var set = cluster.ById.SelectMany(g => g).Where(d => !untouched.Contains((d.Place, d.ExpectedMeaning))).ToList();
        // A setting for some nodes leaves the edit to the others.
        found.Forget([.. set.Where(d => cluster.ById[d.Id].Except(set).Any())]);
        var edits = found.Cluster.Edits.Intersect(set).ToLookup(d => then.ById.Contains(d.Id));
        return ([.. edits[false]], [.. edits[true]]);
    }

    // Masters replace a file only if its content changes.
    private static ClusterSpec WithUnknownContent(ClusterSpec spec, List<Difference> undone) =>
        spec with
        {
            Files = spec
                .Files?.Select(f => undone.Exists(d => d.Target == Difference.File && d.Key == f.Path) ? f with { Content = new("") } : f)
                .ToList(),
        };

    private static bool IsLost(Difference edit, SettingsChange change) =>
        edit switch
        {
            // The step also creates the add-on's missing objects.
            { AddOn: { } addOn } => KubeadmAddOnStages.Targets(addOn, change).Exists(t => t == edit.Target || edit.Path.Count == 0),
            { Target: KubeadmPatches.Kubelet, Node: { } node } => KubeletStages.Changes(node, change),
            { Node: { } node } => change.After.ControlPlane.Contains(node)
                && ChangedComponents.On(node, change).Any(c => c == edit.Target || edit.IsCopy),
            _ => false,
        };
}
