using System.Text;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Brings the settings into kubeadm's ConfigMaps, where joins and upgrades find them. Restarts nothing.</summary>
internal sealed class StoreSettings : IStep<EarlierSettings>
{
    private static readonly SettingsMap[] Maps = [SettingsMap.Cluster, SettingsMap.Kubelet, SettingsMap.KubeProxy];
    private static readonly ChangeCommand Replace = new("replace");
    private static readonly Wait ForMaps = new(
        SettingsStepMessages.MapsToHaveSettings,
        TimeSpan.FromMinutes(1),
        SettingsStepMessages.MapIsChangedBack
    );

    public string Key => "store-settings";

    public Message Title => SettingsStepMessages.StoreSettingsTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.Store : null;

    public EarlierSettings DefaultArguments(PlanInput input) => new(Configuration: null);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, EarlierSettings arguments) =>
        MapCommands(input.Spec);

    public Task RunAsync(StepContext context)
    {
        var (before, spec) = (context.Arguments<EarlierSettings>().Configuration, context.Spec);
        return ChangeMapsAsync(context, (map, live) => map.Merge(live, before, EffectiveConfiguration.Of(spec), spec));
    }

    public static IReadOnlyList<PlannedCommand> MapCommands(ClusterSpec spec) =>
        [
            ApiReady.Plan(spec).OnAnyMaster(),
            .. Maps.Select(m => PlanRead(m, m.NameIn(spec.Version))),
            Replace
                .Plan(SettingsStepMessages.WriteMap, $"{KubeadmText.Kubectl} replace -f -", input: SettingsStepMessages.MapWithSettings)
                .OnAnyMaster(),
        ];

    /// <summary>Replaces each document for which the function returns another. Needs <see cref="MapCommands"/>.</summary>
    public static async Task ChangeMapsAsync(StepContext context, Func<SettingsMap, string, string> change)
    {
        var master = await context.HealthyControlPlaneAsync();
        foreach (var map in Maps)
        {
            await context.UntilAsync(ForMaps, async () =>
            {
                var json = (await context.FetchAsync(Read(map), master)).Output;
                if (HostAnswer.Read(master.HostName, map.Kind, json, j => Changed(map, j, change)) is not { } changed)
                {
                    return null;
                }

                await context.ChangeAsync(Replace, master, Encoding.UTF8.GetBytes(changed));
                return map.Kind;
            });
        }
    }

    private static ReadCommand Read(SettingsMap map) => new("read-" + map.Kind.ToLowerInvariant());

    private static PlannedCommand PlanRead(SettingsMap map, string name) =>
        Read(map)
            .Plan(
                SettingsStepMessages.ReadMap(name),
                $"{KubeadmText.Kubectl} -n kube-system get configmap {name} --ignore-not-found -o json"
            )
            .OnAnyMaster();

    // Null if the ConfigMap has the settings, or does not exist, as in a cluster without kube-proxy.
    private static string? Changed(SettingsMap map, string json, Func<SettingsMap, string, string> change)
    {
        if (string.IsNullOrWhiteSpace(json))
        {
            return null;
        }

        var whole = JsonNode.Parse(json)!;
        var live = (string?)whole["data"]?[map.Key] ?? "";
        var merged = change(map, live);
        whole["data"]![map.Key] = merged;
        return merged == live ? null : whole.ToJsonString();
    }
}
