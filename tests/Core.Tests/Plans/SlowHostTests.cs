using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Engine;

namespace ClusterPanel.Core.Tests.Plans;

/// <summary>
/// Runs the stages of real plans while one host's transfer takes an hour. A step does only its waiting for other hosts: for a master's API
/// server with the product's own code, and for pods on other nodes with a time limit of five minutes.
/// </summary>
public sealed class SlowHostTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly Wait ForOtherNodes = new("pods on other nodes", TimeSpan.FromMinutes(5), "a host still receives its files");

    // These steps wait for pods, or for answers of pods, that can run on any node.
    private static readonly string[] NeedAllNodes =
    [
        new VerifyNode().Key,
        new VerifyCluster().Key,
        new VerifyUpgrade().Key,
        new SpreadDnsPods().Key,
        new ApplyAddOn().Key,
        new ReplaceNetworkPod().Key,
        new SettleNetwork(goesBack: false).Key,
    ];

    public static TheoryData<string, string> Transfers =>
        [.. PlansWithTransfers.All.SelectMany(p => Receivers(p.Value.Plan), (p, host) => (p.Key, host))];

    [Theory]
    [MemberData(nameof(Transfers))]
    public void Run_OneHostsTransferTakesAnHour_NoStepFails(string name, string slow)
    {
        var plan = PlansWithTransfers.All[name].Plan;
        var bench = new GroupsBench(plan);
        var notJoined = plan.Joining().Select(m => m.HostName).ToHashSet();
        var receivingPackage = new HashSet<string>();
        bench.Sessions.Respond = (host, _, _) =>
            Task.FromResult(notJoined.Contains(host.Name) ? FakeSessions.Result(1, "", "connection refused") : FakeSessions.Ok(""));

        bench.Run(WorkAsync);

        Assert.All(bench.Store.Attempts, a => Assert.True(a.Status == StepStatus.Succeeded, $"{a.Stage}: {a.Failure?.Message}"));
        Assert.Equal(plan.Stages.Sum(s => s.Hosts.Count), bench.Store.Attempts.Count);
        Assert.True(bench.Time.GetUtcNow() >= Samples.Now + Hour);

        // A node that the plan lets join in a later group runs no pods on which this group relies.
        IEnumerable<string> Absent() => receivingPackage.Concat(notJoined.Intersect(bench.JoiningNow));

        async Task WorkAsync(Stage stage, StepContext context)
        {
            var host = context.Target.HostName;
            if (context.Commands.Any(c => c.Key == ApiReady.Check.Key && c.OnControlPlane))
            {
                await context.HealthyControlPlaneAsync();
            }

            if (NeedAllNodes.Contains(stage.Step))
            {
                await context.UntilAsync(ForOtherNodes, () => Task.FromResult<Message?>(Absent().FirstOrDefault()));
            }

            if (stage.Step == new SendPackage().Key)
            {
                receivingPackage.Add(host);
            }

            if (IsTransfer(context.Commands))
            {
                await Task.Delay(host == slow ? Hour : TimeSpan.FromSeconds(10), context.Time, context.Stopped);
                receivingPackage.Remove(host);
            }

            if (stage.Effect == StageEffect.MakesNode)
            {
                notJoined.Remove(host);
            }
        }
    }

    // A new kind of plan must either join PlansWithTransfers, or be listed here.
    [Fact]
    public void Transfers_EveryKindOfPlan_IsRunOrHasNone()
    {
        DeploymentKind[] withoutTransfer =
        [
            DeploymentKind.RemoveNodes,
            DeploymentKind.ResetCluster,
            DeploymentKind.CleanHosts,
            DeploymentKind.RenewCertificates,
            DeploymentKind.ChangeApiServerNames,
            DeploymentKind.FreeEtcdSpace,
            DeploymentKind.ChangeEtcdQuota,
            DeploymentKind.RecoverEtcd,
            DeploymentKind.MaintainNodes,
            DeploymentKind.ChangeNodeLabels,
            DeploymentKind.ChangeSettings,
            DeploymentKind.SpreadDns,
            DeploymentKind.ChangeFloatingIp,
            DeploymentKind.ChangeGatewayIp,
            DeploymentKind.SwitchOffFloatingIps,
            DeploymentKind.TestCluster,
            DeploymentKind.RevokeAdminKubeconfig,
            DeploymentKind.RestrictFirewalls,
            // It has the same stage as a repair.
            DeploymentKind.ChangeImages,
        ];

        Assert.Equal(
            Enum.GetValues<DeploymentKind>().Except(withoutTransfer),
            PlansWithTransfers.All.Values.Select(p => p.Kind).Distinct().Order()
        );
        Assert.All(PlansWithTransfers.All.Values, p => Assert.NotEmpty(Receivers(p.Plan)));
    }

    // Images of other nodes and etcd's snapshot travel in parts.
    private static bool IsTransfer(IEnumerable<PlannedCommand> commands) =>
        commands.Any(c => c.Kind == CommandKind.Upload || c.Key is "part" or "receive");

    private static IEnumerable<string> Receivers(Plan plan) =>
        plan.Stages.SelectMany(s => s.Hosts).Where(h => IsTransfer(h.Commands)).Select(h => h.Member.HostName).Distinct();
}
