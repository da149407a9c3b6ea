using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>Fails if a node or an add-on was edited after the planning, because the following steps would lose that.</summary>
internal sealed class CheckEdits : IStep<KnownEdits>
{
    public const string Name = "check-edits";

    private const int MaxNamed = 20;

    private static readonly ReadCommand RenderWanted = new("render-wanted");
    private static readonly Wait ForObjects = new(EditMessages.ToBeReadable, TimeSpan.FromMinutes(3), EditMessages.ApiSilent);

    public string Key => Name;

    public Message Title => EditMessages.CheckTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public StepImpact Impact => StepImpact.Prepares;

    public KnownEdits DefaultArguments(PlanInput input) => new(input.Spec, [], IsUpgrade: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, KnownEdits arguments) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            .. EditCommands.Plan(input.Spec, target),
            .. arguments.Wanted is { } wanted
                ? [EditCommands.PlanRender(RenderWanted, wanted with { Members = input.Spec.Members }, target)]
                : Array.Empty<PlannedCommand>(),
        ];

    public async Task RunAsync(StepContext context)
    {
        var known = context.Arguments<KnownEdits>();
        var isMaster = context.Target.Role == NodeRole.ControlPlane;
        // An upgrade replaces none of the owner's files.
        var paths = isMaster && known.Wanted is not null ? string.Concat((known.Settings.Files ?? []).Select(f => f.Path + "\n")) : "";
        var files = NodeFiles.Parse(context.Target, await context.FetchAsync(EditCommands.Files, input: Encoding.UTF8.GetBytes(paths)));
        // An upgraded master no longer has the kubeadm that wrote the add-ons, and nothing writes its files again.
        if (files is null || (known.IsUpgrade && files.Version >= context.Spec.Version))
        {
            return;
        }

        // Until an interrupted change has gone back, the only API server can be down.
        var edits = await FindAsync(context, known, files, withObjects: isMaster && !files.Sections.Contains("interrupted"));
        // A worker's edit can be in kubelet's ConfigMap too.
        edits = edits.Count > 0 && !isMaster ? await FindAsync(context, known, files, withObjects: true) : edits;
        edits.AddRange(await FindInFilesAsync(context, known, files));
        if (edits.Count > 0)
        {
            var named = Message.Join("; ", edits.Take(MaxNamed).Select(d => ShownValues.Describe([d]).Text));
            throw context.Failure(Title, EditMessages.EditedAfterPlanning(named), FailureKind.Configuration);
        }
    }

    private async Task<List<Difference>> FindAsync(StepContext context, KnownEdits known, NodeFiles files, bool withObjects)
    {
        var spec = known.Settings with { Members = context.Spec.Members };
        var objects = withObjects ? await ReadObjectsAsync(context, files) : null;
        var node = await CompareAsync(spec, EditCommands.Render);
        if (node.Problem is { } problem && !context.Accepted.Contains(node.ProblemName))
        {
            throw context.Failure(Title, EditMessages.NotCompared(context.Target.HostName, problem), FailureKind.Configuration);
        }

        var found = new ClusterComparison(spec, [node], []);
        List<Difference> edits =
        [
            .. found
                .Edits.ExceptBy(known.Places, d => d.Place)
                .Where(d => d.Target != Difference.Manifests || d.IsCopy)
                // An interrupted kubeadm can have moved it away.
                .Where(d => !d.IsDeletedManifest)
                .Where(d => !known.IsUpgrade || !(d.IsImage || found.Origin(d).IsOfMap)),
        ];
        // What already has the new settings is the work of this deployment.
        return
            edits.Count > 0
            && known.Wanted is { } wanted
            && await CompareAsync(wanted with { Members = spec.Members }, RenderWanted) is { Problem: null } then
            ? edits.FindAll(edit => then.Differences.Any(edit.Overlaps))
            : edits;

        Task<NodeComparison> CompareAsync(ClusterSpec settings, ReadCommand render) =>
            NodeComparison.CreateAsync(settings, files, objects, (_, input) =>
                context.TryReadAsync(render, input: Encoding.UTF8.GetBytes(input))
            );
    }

    // The files whose content is neither that of the settings, nor the wanted one, nor the one at planning.
    private static async Task<IEnumerable<Difference>> FindInFilesAsync(StepContext context, KnownEdits known, NodeFiles files)
    {
        if (known.Wanted is not { } wanted || !files.Sections.Contains(Difference.File))
        {
            return [];
        }

        var then = files.OtherContent(await ChecksumsAsync(context, wanted)).ToList();
        return files
            .OtherContent(await ChecksumsAsync(context, known.Settings))
            .ExceptBy(known.Places, d => d.Place)
            .Where(edit => then.Exists(edit.Overlaps));
    }

    private static async Task<Dictionary<string, string>> ChecksumsAsync(StepContext context, ClusterSpec settings)
    {
        Dictionary<string, string> checksums = [];
        foreach (var file in settings.Files ?? [])
        {
            try
            {
                checksums[file.Path] = Convert.ToHexStringLower(SHA256.HashData(await context.OpenAsync(file.Content)));
            }
            catch (ConflictException)
            {
                // The file of a kept flag is not stored if the same change gives it other content.
            }
        }

        return checksums;
    }

    private static async Task<string> ReadObjectsAsync(StepContext context, NodeFiles files)
    {
        var objects = "";
        await context.UntilAsync(ForObjects, async () =>
        {
            var master = await context.HealthyControlPlaneAsync();
            var result = await context.TryReadAsync(EditCommands.Objects, master, Encoding.UTF8.GetBytes(files.KubeletMaps));
            objects = result.Output;
            return result.Succeeded ? null : EditCommands.Error(result);
        });
        return objects;
    }
}
