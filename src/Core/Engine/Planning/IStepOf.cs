using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// A step with arguments: what it needs to know besides the cluster and the host, such as a user's options. The plan stores them with the
/// stage, and the context gives them to the running step.
/// </summary>
/// <typeparam name="TArguments">Type of the arguments. They are stored as JSON.</typeparam>
public interface IStep<TArguments> : IStep
    where TArguments : class
{
    /// <summary>The arguments of a stage for which the plan sets none.</summary>
    TArguments DefaultArguments(PlanInput input);

    /// <inheritdoc cref="IStep.Commands"/>
    IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, TArguments arguments);

    IReadOnlyList<PlannedCommand> IStep.Commands(PlanInput input, ClusterMember target) => Commands(input, target, DefaultArguments(input));
}
