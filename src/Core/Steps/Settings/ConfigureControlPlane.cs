using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Gives a master's static pods the manifests that its kubeadm writes from the new settings. If one does not come up, the master goes back
/// to its previous manifests and files, also without the panel.
/// </summary>
internal sealed class ConfigureControlPlane : IStep<ControlPlaneChange>
{
    private static readonly CheckCommand NothingUnfinished = new("unfinished");
    private static readonly ChangeCommand GoBack = new("go-back");
    private static readonly ReadCommand ReadConfiguration = new("configuration");
    private static readonly BackgroundCommand Configure = new("configure");

    public string Key => "configure-control-plane";

    public Message Title => SettingsStepMessages.ConfigureControlPlaneTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.ConfigureMasters : null;

    public bool Restarts => true;

    public string ReliesOn => CheckEdits.Name;

    public ControlPlaneChange DefaultArguments(PlanInput input) => new(null, null, [ChangedComponents.ApiServer]);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, ControlPlaneChange arguments)
    {
        var spec = input.Spec;
        var configure = ShellScript.Text(
            "configure-control-plane",
            [
                .. MasterConfiguration.Arguments(spec, target),
                ("VERSION", spec.Version),
                ("COMPONENTS", string.Join(' ', arguments.Components)),
                ("PATCHES", KubeadmPatches.ArgumentOfNewMaster(spec)),
                ("PATCHES_FIELD", KubeadmPatches.Field(spec)),
                ("REJECTED", RejectedConfiguration.ExitCode),
            ]
        );
        var goBack = ShellScript.Text("put-control-plane-back", ("ADDRESS", target.Address), ("PORT", spec.ApiServerPort));
        var read = $"{KubeadmText.Kubectl} -n kube-system get configmap kubeadm-config -o 'jsonpath={{.data.ClusterConfiguration}}'";
        return
        [
            NothingUnfinished.Plan(SettingsStepMessages.CheckUnfinished, ShellScript.Text("unfinished-settings")),
            GoBack.Plan(SettingsStepMessages.GoBack, goBack, minutes: 20),
            ApiReady.Plan(spec),
            EtcdCommands.PlanMembers,
            ReadConfiguration.Plan(SettingsStepMessages.ReadMap("kubeadm-config"), read).OnAnyMaster(),
            .. arguments.Components.Contains(ChangedComponents.Etcd)
                ? [EtcdCommands.PlanSnapshot(SettingsStepMessages.SaveSnapshot, "before-settings")]
                : Array.Empty<PlannedCommand>(),
            Configure.Plan(
                SettingsStepMessages.Configure(arguments.Components),
                KubeadmPatches.Write(spec, target) + configure,
                minutes: 40,
                input: SettingsStepMessages.ConfigurationWithSettings
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // First, because the only API server can be the one that does not start.
        await AfterStopAsync(context);
        var change = context.Arguments<ControlPlaneChange>();
        var other = await context.HealthyControlPlaneAsync();
        var live = (await context.FetchAsync(ReadConfiguration, other)).Output;
        var configuration = HostAnswer.Read(other.HostName, SettingsMap.Cluster.Kind, live, text =>
            SettingsMap.Cluster.Merge(text, change.Before, change.After, context.Spec)
        );
        if (context.HasCommand(EtcdCommands.SaveSnapshot))
        {
            await EtcdCommands.HealthyAsync(context);
            await context.ChangeAsync(EtcdCommands.SaveSnapshot);
        }

        await EtcdCommands.OthersHealthyAsync(context);
        await context.RunInBackgroundAsync(Configure, Encoding.UTF8.GetBytes(configuration));
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await EtcdCommands.HealthyAsync(context);
    }

    public async Task AfterStopAsync(StepContext context)
    {
        if (!await context.HoldsAsync(NothingUnfinished))
        {
            await context.ChangeAsync(GoBack);
        }
    }
}
