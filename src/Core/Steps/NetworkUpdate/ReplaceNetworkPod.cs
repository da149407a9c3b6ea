using System.Net;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Replaces the pod of the network on a node. Then a new pod must start there, and reach the pods of the cluster's DNS.</summary>
internal sealed class ReplaceNetworkPod : IStep<NetworkScripts>
{
    private const string Outdated = "outdated";
    private const int MaxAddresses = 5;

    private static readonly CheckCommand IsReplaced = new("pod");
    private static readonly ChangeCommand Delete = new("delete-pod");
    private static readonly ReadCommand<string[]> ListDns = new("dns-pods", line => line.Split(' '));
    private static readonly ChangeCommand TryTraffic = new("traffic");

    public string Key => "replace-network-pod";

    public Message Title => NetworkUpdateMessages.ReplaceTitle;

    public NetworkScripts DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, NetworkScripts arguments)
    {
        var state = KubeadmText.NodeScript("network-pod-state", target, ("DAEMON_SET", arguments.DaemonSet), ("PODS", arguments.Pods));
        var delete = $"{KubeadmText.Kubectl} delete {arguments.Pods} --field-selector spec.nodeName={target.NodeName} --wait=false";
        var list =
            $"{KubeadmText.Kubectl} -n kube-system get pods -l k8s-app=kube-dns --field-selector status.phase=Running "
            + "-o 'jsonpath={.items[*].status.podIP}'";
        var traffic = ShellScript.Text("try-pod-traffic", ("PAUSE", PackageImages.Pause(input.Package.Manifest)));
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            IsReplaced.Plan(NetworkUpdateMessages.CheckPod, state).OnAnyMaster(),
            Delete.Plan(NetworkUpdateMessages.DeletePod, delete).OnAnyMaster(),
            ListDns.Plan(NetworkUpdateMessages.ListDns, list).OnAnyMaster(),
            TryTraffic.Plan(NetworkUpdateMessages.TryTraffic, traffic, minutes: 6, input: NetworkUpdateMessages.Addresses),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        // A network policy can forbid the trial, and an update can be the remedy for a network that is broken.
        var failedBefore = await context.WhyNotAsync(IsReplaced, master) == Outdated && await TryTrafficAsync(context, master) is not null;
        await context.UntilAsync(new Wait(NetworkUpdateMessages.NewPod, TimeSpan.FromMinutes(4), NetworkUpdateMessages.SeeLogs), async () =>
        {
            var why = await context.WhyNotAsync(IsReplaced, master);
            await (why == Outdated ? context.ChangeAsync(Delete, master) : Task.CompletedTask);
            return why;
        });
        if (await TryTrafficAsync(context, master) is { } failure)
        {
            context.Remark(failedBefore ? NetworkUpdateMessages.FailedBefore(context.Target.NodeName, failure.Reason) : throw failure);
        }
    }

    private static async Task<CommandFailedException?> TryTrafficAsync(StepContext context, ClusterMember master)
    {
        var addresses = (await context.ReadAsync(ListDns, master)).Where(a => IPAddress.TryParse(a, out _)).Take(MaxAddresses);
        if (context.Spec is { WithoutCoreDns: false, WithoutKubeProxy: false })
        {
            addresses = addresses.Append(Ipv4Networks.Parse(context.Spec.ServiceSubnet).AddressAt(10));
        }

        try
        {
            await context.ChangeAsync(TryTraffic, input: Encoding.ASCII.GetBytes(string.Join(' ', addresses) + '\n'));
            return null;
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            return e;
        }
    }
}
