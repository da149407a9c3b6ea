using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>The API server, controller manager and scheduler pass their checks, and are not refused. The remedy is a restart.</summary>
internal sealed class ControlPlanePart : NodePart
{
    private static readonly string[] Components = [ChangedComponents.ApiServer, "kube-controller-manager", "kube-scheduler"];

    public override string Key => "control-plane";

    public override Message Name => NodePartMessages.ControlPlane;

    public override TimeSpan Recovery => TimeSpan.FromSeconds(90);

    public static PlannedCommand PlanRestart(ChangeCommand command, string component) =>
        command.Plan(
            NodePartMessages.Restart(component),
            ShellScript.Text("restart-component", ("FUNCTIONS", ShellScript.Text("container-functions")), ("COMPONENT", component)),
            minutes: 4
        );

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => node.Role == NodeRole.ControlPlane;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-control-plane", ("ADDRESS", node.Address), ("PORT", spec.ApiServerPort));

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            _ when !Components.Contains(details) => null,
            "unhealthy" => new(NodePartMessages.FailsHealthCheck(details)) { Subject = details },
            "refused" => new(NodePartMessages.RefusedByApi(details)) { Subject = details },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [.. Components.Select(component => PlanRestart(RestartOf(component), component))];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        foreach (var component in faults.Select(f => f.Subject).Distinct())
        {
            await context.ChangeAsync(RestartOf(component));
        }
    }

    private static ChangeCommand RestartOf(string component) => new($"restart-{component}");
}
