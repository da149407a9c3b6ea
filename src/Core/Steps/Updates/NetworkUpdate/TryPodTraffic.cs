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

/// <summary>
/// Notes what already fails on a node before any object of the pod network changes. A network policy can forbid the trial, and an update
/// can be the remedy for a network that is broken.
/// </summary>
internal sealed class TryPodTraffic : IStep
{
    private const string Name = "try-pod-traffic";
    private const int MaxAddresses = 5;
    private const int NotStarted = 3;

    private static readonly ReadCommand<string[]> ListDns = new("dns-pods", line => line.Split(' '));
    private static readonly ChangeCommand TryTraffic = new("traffic");

    public string Key => Name;

    public Message Title => NetworkUpdateMessages.TryTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => Plan(input);

    public async Task RunAsync(StepContext context)
    {
        if (await TryAsync(context, await context.HealthyControlPlaneAsync()) is { } failure)
        {
            var node = context.Target.NodeName;
            context.Remark(
                failure.ExitCode == NotStarted ? NetworkUpdateMessages.NoPodBefore(node) : NetworkUpdateMessages.NoTrafficBefore(node)
            );
        }
    }

    public static IReadOnlyList<PlannedCommand> Plan(PlanInput input)
    {
        var list =
            $"{KubeadmText.Kubectl} -n kube-system get pods -l k8s-app=kube-dns --field-selector status.phase=Running "
            + "-o 'jsonpath={.items[*].status.podIP}'";
        var traffic = ShellScript.Text(Name, ("PAUSE", PackageImages.Pause(input.Package.Manifest)), ("NOT_STARTED", NotStarted));
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ListDns.Plan(NetworkUpdateMessages.ListDns, list).OnAnyMaster(),
            TryTraffic.Plan(NetworkUpdateMessages.TryTraffic, traffic, minutes: 6, input: NetworkUpdateMessages.Addresses),
        ];
    }

    /// <summary>True if the target did no better before the update.</summary>
    public static bool FailedBefore(StepContext context, CommandFailedException failure) =>
        context.RemarkOf(Name) is { } before
        && (failure.ExitCode != NotStarted || before.Code == NetworkUpdateMessages.NoPodBefore("").Code);

    /// <summary>Why no new pod reaches the cluster's DNS from the target, or null. Needs the commands of <see cref="Plan"/>.</summary>
    public static async Task<CommandFailedException?> TryAsync(StepContext context, ClusterMember master)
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
