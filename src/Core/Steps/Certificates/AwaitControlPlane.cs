using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Waits until a master's etcd member is healthy and its API server is ready.</summary>
internal sealed class AwaitControlPlane : IStep
{
    public string Key => "await-control-plane";

    public Message Title => RepairMessages.AwaitControlPlaneTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [EtcdCommands.PlanMembers, ApiReady.Plan(input.Spec)];

    public async Task RunAsync(StepContext context)
    {
        await EtcdCommands.HealthyAsync(context);
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
    }
}
