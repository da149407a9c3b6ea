using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The container runtime answers a request, and has the layers of its containers. Its remedy is a restart.</summary>
internal sealed class RuntimePart : NodePart
{
    public override string Key => "runtime";

    public override Message Name => NodePartMessages.Runtime;

    public override bool RebuildCanHelp => true;

    // Another tool can have chosen another socket.
    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec.Adopted is null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-runtime",
            ("UNIT", ContainerRuntimes.Of(spec).Unit),
            ("REQUEST", spec.Runtime == RuntimeKind.Docker ? "docker ps -q" : "ctr -n k8s.io tasks list -q")
        );

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "silent" => new(NodePartMessages.DoesNotRespond(details)) { ExplainsLaterParts = true },
            "layers" => new(NodePartMessages.LayersLost(details))
            {
                ExplainsLaterParts = true,
                NeedsRebuild = true,
                EndsRepair = true,
            },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node)
    {
        var runtime = ContainerRuntimes.Of(spec);
        var script = ShellScript.Text("restart-silent-runtime", ("UNIT", runtime.Unit));
        var restart = Remedy.Plan(NodePartMessages.Restart(runtime.Name), script, minutes: 4);
        return RestartsEtcd(spec, node) ? [EtcdCommands.PlanMembers, restart] : [restart];
    }

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        if (!RestartsEtcd(context.Spec, context.Target))
        {
            await context.ChangeAsync(Remedy);
            return;
        }

        var members = await EtcdPart.ReadMembersAsync(context);
        if (members is null && context.Masters.Count() > 1)
        {
            throw context.Failure(NodePartMessages.RestartRefused, NodePartMessages.QuorumUnknown, FailureKind.Configuration);
        }

        EtcdPart.ThrowIfQuorumNeedsTarget(context, members ?? []);
        await context.ChangeAsync(Remedy);
        await EtcdCommands.HealthyAsync(context);
    }

    // Unlike containerd, Docker stops its containers when it stops.
    private static bool RestartsEtcd(ClusterSpec spec, ClusterMember node) =>
        spec.Runtime == RuntimeKind.Docker && node.Role == NodeRole.ControlPlane;
}
