using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Removes kube-proxy or CoreDNS. Before an upgrade, it removes only a ConfigMap that is left: up to 1.31, kubeadm installs an add-on again
/// unless that is missing (https://github.com/kubernetes/kubernetes/pull/89593).
/// </summary>
internal sealed class RemoveKubeadmAddOn : IStep<KubeadmAddOnChange>
{
    private static readonly BackgroundCommand Remove = new("remove");
    private static readonly CheckCommand IsGone = new("left", expected: "");

    public string Key => "remove-kubeadm-add-on";

    public Message Title => KubeadmAddOnMessages.RemoveTitle;

    public KubeadmAddOnChange DefaultArguments(PlanInput input) => new(KubeadmAddOn.KubeProxy.Name);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, KubeadmAddOnChange arguments)
    {
        var (spec, name) = (input.Spec, arguments.Name);
        var last = $"{(arguments.IsUpgrade ? "configmap" : arguments.AddOn.Workload)}/{name}";
        var remove = ShellScript.Text(
            "remove-kubeadm-add-on",
            [
                .. ConfigureKubeadmAddOn.Arguments(spec, arguments.AddOn),
                .. MasterConfiguration.Arguments(spec, target),
                ("ONLY_MAP", arguments.IsUpgrade ? "yes" : ""),
            ]
        );
        return
        [
            ApiReady.Plan(spec),
            Remove.Plan(KubeadmAddOnMessages.Remove(arguments.IsUpgrade ? last : name), remove, minutes: 10),
            IsGone.Plan(
                KubeadmAddOnMessages.CheckGone(last),
                $"{KubeadmText.Kubectl} -n kube-system get {last} --ignore-not-found -o 'jsonpath={{.kind}} {{.metadata.finalizers}}'"
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.RunInBackgroundAsync(Remove);
        await context.UntilAsync(new Wait(KubeadmAddOnMessages.ToBeGone, TimeSpan.FromMinutes(1), KubeadmAddOnMessages.IsKept), async () =>
            await context.WhyNotAsync(IsGone)
        );
    }
}
