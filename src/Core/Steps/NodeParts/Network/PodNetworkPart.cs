using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The node has the pod network's configuration and plugins, and its pods are attached. In a repair, a new pod also reaches each pod of the
/// DNS. The remedy replaces the pod network's pod, which writes its files and routes again.
/// </summary>
internal sealed class PodNetworkPart : NodePart
{
    private static readonly ReadCommand<string> DnsPods = new("dns-pods", line => line);
    private static readonly ChangeCommand Attach = new("attach");
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    public override string Key => "pod-network";

    public override Message Name => NodePartMessages.PodNetwork;

    public override bool RebuildCanHelp => true;

    public static PlannedCommand[] PlanTrial(ClusterSpec spec) =>
        spec.IsSimulator
            ? []
            :
            [
                ApiReady.Plan(spec).OnAnyMaster(),
                DnsPods
                    .Plan(NodePartMessages.FindDnsPods, ShellScript.Text("ready-dns-pods", ("KUBECTL", KubeadmText.Kubectl)))
                    .OnAnyMaster(),
                .. TrialPod.Plan(spec),
            ];

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    // The owner's own pod network can come later, and keep its files elsewhere.
    public override string Test(ClusterSpec spec, ClusterMember node) =>
        spec.HasOwnNetwork || spec.OtherMaker is not null ? ":" : ShellScript.Text("test-pod-network");

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "unconfigured" => new(NodePartMessages.NetworkUnconfigured),
            "plugin" => new(NodePartMessages.PluginMissing(details)),
            "detached" => new(NodePartMessages.PodsDetached) { Subject = Attach.Key },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [
            .. PlanTrial(spec).UnionBy(NodePods.PlanReplacement(Remedy, spec, node, Name, "cni/net.d"), c => c.Key),
            Attach.Plan(NodePartMessages.AttachPods, ShellScript.Text("attach-pods")),
        ];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        if (faults.Any(f => f.Subject == Attach.Key))
        {
            await context.ChangeAsync(Attach);
        }

        if (faults.Any(f => f.Subject != Attach.Key))
        {
            await context.ChangeAsync(Remedy, await context.HealthyControlPlaneAsync());
        }
    }

    public override async Task<IReadOnlyList<PartFault>> TestAsync(StepContext context)
    {
        var faults = await base.TestAsync(context);
        if (faults.Count > 0 || !context.HasCommand(DnsPods))
        {
            return faults;
        }

        var master = await context.HealthyControlPlaneAsync();
        var addresses = (await context.ReadAsync(DnsPods, master)).Split(' ').Where(Networking.Ipv4Networks.IsIPv4);
        var result = await TrialPod.RunAsync(context, master, Patience, [.. addresses]);
        return result.Failure is { } failure ? [new(failure) { EndsRepair = result.HasNotStarted }] : [];
    }
}
