using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Proves that a node can join, and creates kubeadm's objects that are missing for it. It comes before any node is reset. Any master does
/// the work, so the stage's host only gives it a place in the plan.
/// </summary>
internal sealed class AllowJoins : IStep
{
    private static readonly ChangeCommand Create = new("create-objects");

    // An election in etcd, or a permission that an API server has yet to learn.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    public string Key => "allow-joins";

    public Message Title => NodeStepMessages.AllowJoinsTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    // Neither a node nor the record depends on the objects that it creates.
    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        // The script takes the repository from the master's own manifest.
        var configuration = InitConfiguration.Text(input.Spec, input.Spec.ControlPlane.First(), "registry.k8s.io");
        var script = ShellScript.Text("create-join-objects", ("KUBECTL", KubeadmText.Kubectl), ("CONFIGURATION", configuration));
        return [.. JoinToken.Plan(input.Spec), Create.Plan(NodeStepMessages.CreateJoinObjects, script, minutes: 5).OnAnyMaster()];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await JoinToken.WhyNotAsync(context, master) is null)
        {
            return;
        }

        await context.ChangeAsync(Create, master);
        var start = context.Time.GetTimestamp();
        await context.UntilAsync(
            new Wait(NodeStepMessages.JoinPermissions, Patience * 10, NodeStepMessages.JoinPermissionsTaken),
            async () =>
            {
                var why = await JoinToken.WhyNotAsync(context, master);
                if (why is not null && context.Time.GetElapsedTime(start) >= Patience)
                {
                    throw context.Failure(Title, why + " " + NodeStepMessages.JoinPermissionsTaken, FailureKind.Configuration);
                }

                return why;
            }
        );
    }
}
