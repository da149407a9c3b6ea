using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Compatibility;

/// <summary>Runs a stage of the first plans, which has the commands of what are two steps now.</summary>
internal sealed class JoinAndUseOwnApiServer : IStep
{
    public const string StepKey = "join-and-own-api-server";

    private readonly JoinControlPlane _join = new();
    private readonly UseOwnApiServer _useOwn = new();

    public string Key => StepKey;

    public Message Title => _join.Title;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [.. _join.Commands(input, target).UnionBy(_useOwn.Commands(input, target), c => c.Key)];

    public async Task RunAsync(StepContext context)
    {
        await _join.RunAsync(context);
        await _useOwn.RunAsync(context);
    }

    public Task AfterStopAsync(StepContext context) => _join.AfterStopAsync(context);
}
