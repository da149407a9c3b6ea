using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Makes the <see cref="HostSnapshot"/> of a host that already is a node, as if the panel had installed its Kubernetes. Unlike
/// <see cref="ClaimHost"/>, it copies no file of Kubernetes: the panel's database must not get the CAs' keys, and cleaning the host must
/// not bring the node back.
/// </summary>
internal sealed class RecordNode : IStep
{
    private static readonly ChangeCommand Record = new("record-node");

    public string Key => "record-node";

    public Message Title => TakeOverMessages.RecordTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Prepare;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Record.Plan(TakeOverMessages.Record, HostSnapshot.MakeOfNode, minutes: 2),
            .. HostSnapshot.PlanRestore,
            HostSnapshot.PlanSave(HostStepMessages.ReadRecord),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.ChangeAsync(Record);
        await HostSnapshot.SaveAsync(context);
    }
}
