using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Checks that the <see cref="KeptEtcdData"/> fits at the path in its argument, while all masters still run.</summary>
internal sealed class CheckRoomForEtcd : IStep<string>
{
    private static readonly ReadCommand<long[]> Lacking = new("room", line =>
        [.. line.Split(' ', 2, StringSplitOptions.RemoveEmptyEntries).Select(n => HostAnswer.Number("MiB", n, 0, long.MaxValue))]
    );

    public string Key => "room-for-etcd";

    public Message Title => RepairMessages.CheckRoomForEtcdTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public StepImpact Impact => StepImpact.Prepares;

    public string DefaultArguments(PlanInput input) => KeptEtcdData.BeforeRebuild(input.Spec);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments) =>
        [Lacking.Plan(RepairMessages.MeasureEtcdData(arguments), KeptEtcdData.Script("room-for-etcd", input.Spec, arguments))];

    public async Task RunAsync(StepContext context)
    {
        if (await context.ReadAsync(Lacking) is [var free, var needed])
        {
            throw context.Failure(
                Title,
                RepairMessages.NoRoomForEtcd(context.Arguments<string>(), needed, free),
                FailureKind.Configuration
            );
        }
    }
}
