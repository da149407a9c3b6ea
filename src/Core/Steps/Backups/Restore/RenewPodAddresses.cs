using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restarts the pods that got their address from Calico after the time of the backup, which is its argument. Calico keeps its allocations
/// in etcd, so it would give these addresses to other pods (projectcalico/calico#4374). The host decides, because owners can replace the
/// pod network.
/// </summary>
internal sealed class RenewPodAddresses : IStep<RenewPodAddresses.Since>
{
    // The host's clock can be behind the panel's.
    private const int MarginSeconds = 60;

    private static readonly ChangeCommand Renew = new("renew");

    public string Key => "renew-pod-addresses";

    public Message Title => RestoreStepMessages.RenewPodAddressesTitle;

    public Since DefaultArguments(PlanInput input) => new(DateTimeOffset.UnixEpoch);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, Since arguments) =>
        [
            Renew.Plan(
                RestoreStepMessages.RenewPodAddresses,
                ShellScript.Text("renew-pod-addresses", ("SINCE", arguments.TakenAt.ToUnixTimeSeconds() - MarginSeconds)),
                minutes: 5
            ),
        ];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Renew);

    internal sealed record Since(DateTimeOffset TakenAt);
}
