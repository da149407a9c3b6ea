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
    private const int MostNamed = 20;

    private static readonly Wait ForObjects = new(EditMessages.ToBeReadable, TimeSpan.FromMinutes(3), EditMessages.ApiSilent);

    public string Key => "check-edits";

    public Message Title => EditMessages.CheckTitle;

    public KnownEdits DefaultArguments(PlanInput input) => new(input.Spec, [], IsUpgrade: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, KnownEdits arguments) =>
        [ApiReady.Plan(input.Spec).OnAnyMaster(), .. EditCommands.Plan(input.Spec, target)];

    public async Task RunAsync(StepContext context)
    {
        var known = context.Arguments<KnownEdits>();
        var files = NodeFiles.Parse(context.Target, await context.FetchAsync(EditCommands.Files));
        // An upgraded master no longer has the kubeadm that wrote the add-ons, and nothing writes its files again.
        if (files is null || (known.IsUpgrade && files.Version >= context.Spec.Version))
        {
            return;
        }

        var isMaster = context.Target.Role == NodeRole.ControlPlane;
        var edits = await FindAsync(context, known, files, withObjects: isMaster);
        // A worker's edit can be in kubelet's ConfigMap too.
        edits = edits.Count > 0 && !isMaster ? await FindAsync(context, known, files, withObjects: true) : edits;
        if (edits.Count > 0)
        {
            var named = Message.Join("; ", edits.Take(MostNamed).Select(d => ShownValues.Describe([d]).Text));
            throw context.Failure(Title, EditMessages.EditedAfterPlanning(named), FailureKind.Configuration);
        }
    }

    private async Task<List<Difference>> FindAsync(StepContext context, KnownEdits known, NodeFiles files, bool withObjects)
    {
        var spec = known.Settings with { Members = context.Spec.Members };
        var node = await NodeComparison.OfAsync(
            spec,
            files,
            withObjects ? await ReadObjectsAsync(context, files) : null,
            (command, input) => context.TryReadAsync(command, input: Encoding.UTF8.GetBytes(input))
        );
        if (node.Problem is { } problem && !context.Accepted.Contains(node.ProblemName))
        {
            throw context.Failure(Title, EditMessages.NotCompared(context.Target.HostName, problem), FailureKind.Configuration);
        }

        var found = new ClusterComparison(spec, [node], []);
        return
        [
            .. found
                .Edits.ExceptBy(known.Places, d => d.Place)
                .Where(d => d.Target != Difference.Manifests || d.IsCopy)
                .Where(d => !known.IsUpgrade || !(d.IsImage || found.Origin(d).IsOfMap)),
        ];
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
