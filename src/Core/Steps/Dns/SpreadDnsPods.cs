using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Lets the cluster's DNS survive the loss of a node. The scheduler spreads pods only over the nodes that it has at their start, which is
/// one after kubeadm init. Any master does the work, so the stage's host only gives it a place in the plan.
/// </summary>
internal sealed class SpreadDnsPods : IStep
{
    // A spare pod leaves first, and a scheduler that has just started can choose badly once.
    private const int MaxMoves = 2;

    private static readonly ReadCommand Read = new("placement");
    private static readonly ChangeCommand Prepare = new("failover");
    private static readonly ChangeCommand Move = new("move");

    private enum Placement
    {
        Starting,
        Absent,

        /// <summary>Fewer than two nodes are Ready, schedulable and selected.</summary>
        Confined,

        /// <summary>A pod that has served during the rollout is no longer needed.</summary>
        Replaced,
        Single,
        Crowded,
        Spread,
    }

    public string Key => "spread-dns";

    public Message Title => DnsMessages.SpreadTitle;

    /// <summary>False if the owner has another DNS. The simulator has neither a scheduler that spreads nor rollouts.</summary>
    public static bool Suits(ClusterSpec spec) => spec is { WithoutCoreDns: false, IsSimulator: false };

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        (string, object) kubectl = ("KUBECTL", KubeadmText.Kubectl);
        var prepare = ShellScript.Text(
            "prepare-dns-failover",
            kubectl,
            ("TAINTS", string.Join(' ', DnsFailover.Taints)),
            ("SECONDS", DnsFailover.Seconds),
            ("AFFINITY", input.Spec.Version.IsAtLeast(1, 25) ? "" : DnsFailover.Affinity)
        );
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            Read.Plan(DnsMessages.ReadPlacement, ShellScript.Text("dns-placement", kubectl)).OnAnyMaster(),
            Prepare.Plan(DnsMessages.Prepare(DnsFailover.Seconds), prepare).OnAnyMaster(),
            Move.Plan(DnsMessages.Move, ShellScript.Text("move-dns-pod", kubectl)).OnAnyMaster(),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        var (placement, _) = await SettleAsync(context, master);
        if (placement is Placement.Absent or Placement.Confined)
        {
            await context.SayAsync(placement == Placement.Absent ? DnsMessages.Absent : DnsMessages.Confined);
            return;
        }

        await context.ChangeAsync(Prepare, master);
        (placement, var node) = await SettleAsync(context, master);
        for (var moves = 0; moves < MaxMoves && placement is Placement.Replaced or Placement.Crowded; moves++)
        {
            await context.ChangeAsync(Move, master);
            (placement, node) = await SettleAsync(context, master);
        }

        if (placement == Placement.Crowded)
        {
            context.Remark(DnsMessages.StaysOn(node));
        }
        else if (placement is Placement.Spread or Placement.Single)
        {
            await context.SayAsync(placement == Placement.Spread ? DnsMessages.Spread : DnsMessages.Single);
        }
    }

    private static async Task<(Placement, string Node)> SettleAsync(StepContext context, ClusterMember master)
    {
        var (placement, node) = (Placement.Starting, "");
        await context.UntilAsync(new Wait(DnsMessages.Pods, TimeSpan.FromMinutes(2), DnsMessages.PodsStarting), async () =>
        {
            var result = await context.TryReadAsync(Read, master);
            if (!result.Succeeded)
            {
                return result.LastLine;
            }

            var words = HostAnswer.Read(master.HostName, DnsMessages.Pods, result.Output, line =>
                HostAnswer.Text(DnsMessages.Pods, line.Trim(), 1000).Split(' ', 2)
            );
            (placement, node) = (HostAnswer.Word<Placement>(words[0]), words[^1].Split(' ')[0]);
            return placement != Placement.Starting ? null
                : words is [_, var pod] ? pod
                : DnsMessages.RollingOut;
        });
        return (placement, node);
    }
}
