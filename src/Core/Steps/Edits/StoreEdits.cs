using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Writes kept edits into kubeadm's ConfigMaps, and takes reverted ones out. Unlike <see cref="StoreSettings"/>, it touches no other field,
/// and can bring back a default of kubeadm.
/// </summary>
internal sealed class StoreEdits : IStep<IReadOnlyList<MapValue>>
{
    private static readonly ChangeCommand RestartProxy = new("restart-kube-proxy");

    public string Key => "store-edits";

    public Message Title => EditMessages.StoreTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public IReadOnlyList<MapValue> DefaultArguments(PlanInput input) => [new(SettingsMap.KubeProxy.Kind, ["ipvs", "strictARP"], null)];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<MapValue> arguments)
    {
        var restart = RestartProxy.Plan(
            EditMessages.RestartProxy,
            $"{KubeadmText.Kubectl} rollout restart -n kube-system daemonset/kube-proxy"
        );
        var commands = StoreSettings.MapCommands(input.Spec);
        return RestartsProxy(input.Spec, arguments) ? [.. commands, restart.OnAnyMaster()] : commands;
    }

    public static bool RestartsProxy(ClusterSpec spec, IReadOnlyList<MapValue> values) =>
        !spec.WithoutKubeProxy && values.Any(v => v.Kind == SettingsMap.KubeProxy.Kind);

    public async Task RunAsync(StepContext context)
    {
        var values = context.Arguments<List<MapValue>>();
        await StoreSettings.ChangeMapsAsync(context, (map, live) =>
            map.Change(live, document => values.FindAll(v => v.Kind == map.Kind).ForEach(v => v.SetIn(document)))
        );
        if (context.HasCommand(RestartProxy))
        {
            await context.ChangeAsync(RestartProxy, await context.HealthyControlPlaneAsync());
        }
    }
}
