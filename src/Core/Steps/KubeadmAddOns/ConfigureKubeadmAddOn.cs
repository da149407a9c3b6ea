using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Replaces objects of kube-proxy or CoreDNS with kubeadm's and their patches, and creates missing ones. If the pods do not come up, the
/// master puts the previous objects back, also without the panel.
/// </summary>
internal sealed class ConfigureKubeadmAddOn : IStep<KubeadmAddOnChange>
{
    private static readonly ReadCommand ReadConfiguration = new("configuration");
    private static readonly BackgroundCommand Configure = new("configure");
    private static readonly ChangeCommand GoBack = new("go-back");

    public string Key => "configure-kubeadm-add-on";

    public Message Title => KubeadmAddOnMessages.ConfigureTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.AddOns : null;

    public string ReliesOn => CheckEdits.Name;

    public KubeadmAddOnChange DefaultArguments(PlanInput input) => new(KubeadmAddOn.KubeProxy.Name);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, KubeadmAddOnChange arguments)
    {
        var (spec, name) = (input.Spec, arguments.Name);
        var configure = ShellScript.Text(
            "configure-kubeadm-add-on",
            [
                .. Arguments(spec, arguments.AddOn),
                .. MasterConfiguration.Arguments(spec, target),
                ("TARGETS", string.Join(' ', arguments.Targets)),
                ("KEEPS_IMAGE", arguments.IsUpgrade ? "yes" : ""),
                ("WAITS", arguments.Waits ? "yes" : ""),
                ("REJECTED", RejectedConfiguration.ExitCode),
            ]
        );
        var read =
            $@"{KubeadmText.Kubectl} -n kube-system get configmap/kube-proxy --ignore-not-found -o 'jsonpath={{.data.config\.conf}}'";
        // The pods of a DaemonSet restart one after the other.
        var minutes = 15 + spec.Members.Count;
        return
        [
            ApiReady.Plan(spec),
            ReadConfiguration.Plan(SettingsStepMessages.ReadMap("kube-proxy"), read),
            Configure.Plan(
                KubeadmAddOnMessages.Configure(name),
                KubeadmPatches.Function(spec, target) + configure,
                minutes: minutes,
                input: KubeadmAddOnMessages.Configuration
            ),
            GoBack.Plan(
                KubeadmAddOnMessages.GoBack(name),
                ShellScript.Text("put-kubeadm-add-on-back", Arguments(spec, arguments.AddOn)),
                minutes: minutes
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        var live = (await context.FetchAsync(ReadConfiguration)).Output;
        var (spec, before) = (context.Spec, context.Arguments<KubeadmAddOnChange>().Before);
        var configuration = HostAnswer.Read(context.Target.HostName, SettingsMap.KubeProxy.Kind, live, text =>
            SettingsMap.KubeProxy.Merge(
                text.Length == 0 ? InitConfiguration.KubeProxy(spec) : text,
                before,
                EffectiveConfiguration.Of(spec),
                spec
            )
        );
        await context.RunInBackgroundAsync(Configure, Encoding.UTF8.GetBytes($"---\n{configuration}\n"));
    }

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(GoBack);

    /// <summary>The arguments of the scripts about an add-on.</summary>
    public static (string, object)[] Arguments(ClusterSpec spec, KubeadmAddOn addOn) =>
        [
            ("KUBECTL", KubeadmText.Kubectl),
            ("VERSION", spec.Version),
            ("NAME", addOn.Name),
            ("PREFIX", addOn.Prefix),
            ("WORKLOAD", addOn.Workload),
            ("LABEL", addOn.Label),
        ];
}
