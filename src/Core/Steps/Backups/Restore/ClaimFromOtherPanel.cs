using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Takes over a node that another panel has managed for the same cluster. That panel can no longer change it.</summary>
internal sealed class ClaimFromOtherPanel : IStep
{
    public string Key => "take-over-node";

    public Message Title => RestoreStepMessages.TakeOverNodeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Prepare;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [ClaimHost.PlanOwner, ClaimHost.PlanTakeOver];

    public async Task RunAsync(StepContext context)
    {
        var owner = await context.ReadAsync(ClaimHost.Owner);
        var mark = owner.Split(' ');
        if (owner == "" || context.IsOurs(owner))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
        }
        else if (mark is [_, var cluster, ..] && cluster == context.Input.ClusterId.ToString())
        {
            await context.TakeOverAsync(ClaimHost.TakeOver);
        }
        else
        {
            throw context.Failure(HostStepMessages.HostInUse, HostStepMessages.HostIsForeign(mark), FailureKind.Configuration);
        }
    }
}
