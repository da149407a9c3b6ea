using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>The edits by hand that a cluster has while a change is planned.</summary>
internal sealed class FoundEdits(Guid clusterId, EditReader reader, SettingSecrets secrets, ClusterComparison cluster)
{
    private const int MaxNamed = 20;

    private readonly Dictionary<string, Message> _refused = [];

    public ClusterComparison Cluster => cluster;

    /// <inheritdoc cref="NodeFiles.Repository"/>
    public string? Repository => reader.Repository;

    /// <summary>The edits that <see cref="KeepAsync"/> has kept.</summary>
    public IReadOnlyList<Difference> Kept { get; private set; } = [];

    /// <summary>The edits that <see cref="KeepAsync"/> could not keep.</summary>
    public IEnumerable<Difference> Refused => cluster.Edits.Where(d => _refused.ContainsKey(d.Id));

    public static async Task<FoundEdits> ReadAsync(
        Guid clusterId,
        ClusterSpec spec,
        MemberReader members,
        SettingSecrets secrets,
        CancellationToken cancellationToken,
        EditWatch? watch = null
    )
    {
        var reader = (watch ?? new()).Reader(clusterId, members, secrets);
        return new(clusterId, reader, secrets, await reader.ReadAsync(spec, cancellationToken));
    }

    /// <summary>Continues as if these places had no edit.</summary>
    public void Forget(IReadOnlyList<Difference> places) =>
        cluster = new(cluster.Spec, [.. cluster.Nodes.Select(n => n with { Differences = [.. n.Differences.Except(places)] })], []);

    public Task<ClusterComparison> CompareAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        reader.CompareAsync(spec, cancellationToken);

    /// <summary>Turns edits into settings, and lets kubeadm prove that it makes the same edits from them.</summary>
    public async Task<EditHandling> KeepAsync(IEnumerable<Difference> edits, KubernetesVersion version, CancellationToken cancellationToken)
    {
        Kept = [.. edits];
        while (true)
        {
            var fold = new EditFold(cluster.Spec, cluster, Kept, version);
            Refuse(fold.Refused);
            var spec = await WithFilesAsync(cluster.Spec, fold.Spec, cancellationToken);
            var rest = Kept.Count == 0 ? cluster : await CompareAsync(spec, cancellationToken);
            if (NewProblem(rest) is { } problem)
            {
                await RefuseRejectedAsync(problem, version, cancellationToken);
                continue;
            }

            var remaining = rest.Edits.SelectMany(d => rest.ById[d.Id]).Select(d => d.Place).ToHashSet();
            var failed = Kept.Where(d => !cluster.Origin(d).IsOfMap && remaining.Contains(d.Place)).ToList();
            if (failed.Count == 0)
            {
                return new(spec) { Known = rest.Nodes.Count == 0 ? null : [.. rest.ById.SelectMany(g => g)], Values = fold.Values };
            }

            Refuse(failed.ToDictionary(d => d.Id, _ => EditMessages.NotReproduced));
        }
    }

    /// <summary>Keeps all edits but those with which a node fails a test, which it refuses.</summary>
    public async Task<EditHandling> KeepHarmlessAsync(
        HostsHealthService health,
        KubernetesVersion version,
        CancellationToken cancellationToken
    )
    {
        var harmful = await HarmfulEdits.FindAsync(health, cluster, suspectsAll: true, cancellationToken);
        Refuse(harmful.ToDictionary(d => d.Id, _ => EditMessages.FailsTest));
        return await KeepAsync(cluster.Edits.Except(harmful), version, cancellationToken);
    }

    /// <summary>Other settings with the kept edits.</summary>
    /// <exception cref="ConflictException">The settings cannot hold one of the edits.</exception>
    public Task<ClusterSpec> AddKeptAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var fold = new EditFold(spec, cluster, Kept, spec.Version);
        if (Kept.FirstOrDefault(d => fold.Refused.ContainsKey(d.Id)) is { } edit)
        {
            throw new ConflictException(cluster.Loss(edit, fold.Refused[edit.Id]).What);
        }

        return WithFilesAsync(spec, fold.Spec, cancellationToken);
    }

    /// <summary>Why a node that could be compared with the stored settings cannot be compared with others, or null.</summary>
    public Message? NewProblem(ClusterComparison other) =>
        other.Problems(_ => true).ExceptBy(cluster.Problems(_ => true).Select(p => p.Name), p => p.Name).FirstOrDefault()?.What;

    public Risk Loss(Difference refused) => cluster.Loss(refused, _refused[refused.Id]);

    /// <exception cref="ConflictException">One of the edits has encryption keys.</exception>
    public void ThrowIfKeysGo(IEnumerable<Difference> edits)
    {
        if (edits.FirstOrDefault(cluster.HoldsKeys) is { } edit)
        {
            var why = _refused.GetValueOrDefault(edit.Id);
            throw new ConflictException(EditMessages.KeyNeeded(cluster.Describe(edit).Text) + (why is null ? null : " " + why));
        }
    }

    /// <param name="lost">The refused edits that the change loses.</param>
    /// <param name="rewrites">True for the nodes whose files the change writes.</param>
    /// <param name="others">Further losses.</param>
    /// <exception cref="ConflictException">The user has not accepted a loss, or cannot accept it.</exception>
    public void ThrowUnlessAccepted(
        IReadOnlyList<Difference> lost,
        Func<ClusterMember, bool> rewrites,
        ClusterChange change,
        params Risk[] others
    )
    {
        ThrowIfKeysGo(lost);
        var open = lost.Select(Loss).Concat(cluster.Problems(rewrites)).Concat(others).ExceptBy(change.Accepted, r => r.Name).ToList();
        if (open.Count > 0)
        {
            var named = open.ConvertAll(r => EditMessages.Named(r.What, r.Name));
            throw new ConflictException(EditMessages.WouldBeLost(Some(named))) { Risks = open };
        }
    }

    /// <summary>Adds the edits that the plan undoes, and names all.</summary>
    public EditHandling Complete(EditHandling kept, IReadOnlyList<Difference> undone) =>
        kept with
        {
            Values = [.. undone.Where(d => d.IsOfMap && d.Path.Count > 0).Select(d => MapValue.Of(d, d.Expected)), .. kept.Values],
            Undone = [.. undone.SelectMany(d => cluster.ById[d.Id])],
            Notice = ChangesMessages.Together(Notice(Kept, EditMessages.Kept), Notice(undone, EditMessages.Undone)),
        };

    private Message? Notice(IReadOnlyList<Difference> edits, Func<Message, Message> sentence) =>
        edits.Count == 0 ? null : sentence(Some([.. edits.Select(d => cluster.Describe(d).Text)]));

    private static Message Some(List<Message> all) =>
        Message.Join("; ", all.Count > MaxNamed ? [.. all.Take(MaxNamed), EditMessages.More(all.Count - MaxNamed)] : all);

    // Refuses only the edit that kubeadm rejects. If the problem is a node that has stopped responding, no edit is refused.
    private async Task RefuseRejectedAsync(Message problem, KubernetesVersion version, CancellationToken cancellationToken)
    {
        foreach (var edit in Kept)
        {
            var withOnlyThisEdit = new EditFold(cluster.Spec, cluster, [edit], version).Spec;
            if (NewProblem(await CompareAsync(withOnlyThisEdit, cancellationToken)) is { } why)
            {
                if (NewProblem(await CompareAsync(cluster.Spec, cancellationToken)) is not null)
                {
                    break;
                }

                Refuse(new() { [edit.Id] = why });
                return;
            }
        }

        throw new ConflictException(problem);
    }

    private void Refuse(Dictionary<string, Message> reasons)
    {
        Kept = [.. Kept.Where(d => !reasons.ContainsKey(d.Id))];
        foreach (var (id, why) in reasons)
        {
            _refused[id] = why;
        }
    }

    // A file that cannot be a setting stays on its masters, and a master joins only if it has one too.
    private async Task<ClusterSpec> WithFilesAsync(ClusterSpec before, ClusterSpec spec, CancellationToken cancellationToken)
    {
        var paths = ComponentPaths
            .NeededWithVolumes(spec, spec.Version)
            .Except(ComponentPaths.NeededWithVolumes(before, before.Version))
            .Union(Kept.Where(d => d.Target == Difference.File).Select(d => d.Key))
            .Where(MasterFileRules.IsAllowed)
            .ToList();
        var masters = cluster.Spec.ControlPlane.Count();
        foreach (var path in paths)
        {
            var others = (spec.Files ?? []).Where(f => f.Path != path).ToList();
            if (others.Count < MasterFileRules.MaxFiles && await reader.ReadContentAsync(path, masters, cancellationToken) is { } content)
            {
                spec = spec with { Files = [.. others, new(path, ClusterSecret.Of(content))] };
            }
        }

        return paths.Count == 0 ? spec : await secrets.IdentifyAsync(clusterId, spec, cancellationToken);
    }
}
