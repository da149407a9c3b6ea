using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Gives a node's kubelet the cluster's configuration with the new settings, its patches and its flags. If it does not come up, it goes
/// back to its previous files, also without the panel.
/// </summary>
internal sealed class ConfigureKubelet : IStep<EarlierSettings>
{
    /// <summary>The beginning of the name of the copy that <see cref="EarlierSettings.KeepsCopy"/> asks for.</summary>
    public const string Copy = $"{Packages.HostDirectories.Root}/kubelet-config-before-repair";

    public static readonly ChangeCommand GoBack = new("go-back");
    private static readonly ReadCommand ReadConfiguration = new("configuration");
    private static readonly BackgroundCommand Configure = new("configure");

    public string Key => "configure-kubelet";

    public Message Title => KubeletStepMessages.ConfigureKubeletTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.ConfigureNodes : null;

    public bool Restarts => true;

    public string ReliesOn => CheckEdits.Name;

    public EarlierSettings DefaultArguments(PlanInput input) => new(input.Spec.KubeadmConfiguration);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, EarlierSettings arguments)
    {
        var spec = input.Spec;
        var (before, after) = (Flags(arguments.Configuration, spec, target), Flags(spec.KubeadmConfiguration, spec, target));
        var names = before.SequenceEqual(after) ? [] : before.Concat(after).Select(f => f.Name).Distinct();
        // The flags are between quotation marks in a file for systemd.
        var flags = string.Concat(after.Select(f => $" --{f.Name}={f.Value}")).Replace(@"\", @"\\").Replace("\"", "\\\"");
        var configure = ShellScript.Text(
            "configure-kubelet",
            [
                .. Arguments(target, "settings"),
                ("NAMES", ShellText.Quote(string.Join(' ', names))),
                ("FLAGS", ShellText.Quote(flags.ReplaceLineEndings(" "))),
                ("REJECTED", RejectedConfiguration.ExitCode),
            ]
        );
        var copy = arguments.KeepsCopy ? ShellScript.Text("copy-kubelet-configuration", ("COPY", Copy)) + "\n" : "";
        var map = SettingsMap.Kubelet.NameIn(spec.Version);
        var read = $"{KubeadmText.Kubectl} -n kube-system get configmap {map} -o 'jsonpath={{.data.kubelet}}'";
        return
        [
            ApiReady.Plan(spec).OnAnyMaster(),
            ReadConfiguration.Plan(SettingsStepMessages.ReadMap(map), read).OnAnyMaster(),
            Configure.Plan(
                KubeletStepMessages.Configure,
                copy + KubeadmPatches.Function(spec, target) + configure,
                minutes: 30,
                input: KubeletStepMessages.Configuration
            ),
            PlanGoBack(target, "settings"),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        var live = (await context.FetchAsync(ReadConfiguration, master)).Output;
        var before = context.Arguments<EarlierSettings>().Configuration;
        var configuration = HostAnswer.Read(master.HostName, SettingsMap.Kubelet.Kind, live, text =>
            SettingsMap.Kubelet.Merge(text, before, context.Spec.KubeadmConfiguration, context.Spec)
        );
        await context.RunInBackgroundAsync(Configure, Encoding.UTF8.GetBytes(configuration));
    }

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(GoBack);

    /// <summary>Undoes the change of this name if it is unfinished. Fails if kubelet does not come up afterwards.</summary>
    public static PlannedCommand PlanGoBack(ClusterMember node, string change) =>
        GoBack.Plan(KubeletStepMessages.GoBack, ShellScript.Text("put-kubelet-back", Arguments(node, change)), minutes: 10);

    /// <summary>The flags that an own kubeadm configuration has for a node's kubelet.</summary>
    public static List<(string Name, string Value)> Flags(string? configuration, ClusterSpec spec, ClusterMember node)
    {
        var kind = node.Role == NodeRole.ControlPlane ? ConfigurationFields.Init : ConfigurationFields.Join;
        var flags = OwnConfiguration.Document(configuration, kind, spec.Version).Find("nodeRegistration.kubeletExtraArgs")?.Pairs ?? [];
        return [.. flags.OrderBy(f => f.Name, StringComparer.Ordinal)];
    }

    /// <summary>For scripts that include <c>start-kubelet-functions.sh</c>.</summary>
    public static (string, object)[] Arguments(ClusterMember node, string change) =>
        [
            ("KUBECTL", "kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=3s"),
            ("NODE", node.NodeName),
            ("CHANGE", change),
        ];
}
