using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Replaces the pod of the network on a node. Then a new pod must start there, and reach the pods of the cluster's DNS.</summary>
internal sealed class ReplaceNetworkPod : IStep<NetworkScripts>
{
    private const string Outdated = "outdated";

    private static readonly CheckCommand IsReplaced = new("pod");
    private static readonly ChangeCommand Delete = new("delete-pod");

    public string Key => "replace-network-pod";

    public Message Title => NetworkUpdateMessages.ReplaceTitle;

    public NetworkScripts DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, NetworkScripts arguments)
    {
        var state = KubeadmText.NodeScript("network-pod-state", target, ("DAEMON_SET", arguments.DaemonSet), ("PODS", arguments.Pods));
        var delete = $"{KubeadmText.Kubectl} delete {arguments.Pods} --field-selector spec.nodeName={target.NodeName} --wait=false";
        return
        [
            IsReplaced.Plan(NetworkUpdateMessages.CheckPod, state).OnAnyMaster(),
            Delete.Plan(NetworkUpdateMessages.DeletePod, delete).OnAnyMaster(),
            .. TryPodTraffic.Plan(input),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(new Wait(NetworkUpdateMessages.NewPod, TimeSpan.FromMinutes(4), NetworkUpdateMessages.SeeLogs), async () =>
        {
            var why = await context.WhyNotAsync(IsReplaced, master);
            await (why == Outdated ? context.ChangeAsync(Delete, master) : Task.CompletedTask);
            return why;
        });
        if (await TryPodTraffic.TryAsync(context, master) is not { } failure)
        {
            return;
        }

        if (!TryPodTraffic.FailedBefore(context, failure))
        {
            throw failure;
        }

        context.Remark(NetworkUpdateMessages.FailedBefore(context.Target.NodeName, failure.Reason));
    }
}
