using ClusterPanel.Web.Api.Contracts;
using ClusterPanel.Web.Feeds;

namespace ClusterPanel.Web.Hubs;

/// <summary>Changes of a deployment.</summary>
/// <param name="Deployment">The deployment if its state has changed, or null.</param>
/// <param name="Stages">Stages on hosts that have changed.</param>
/// <param name="Lines">New lines of its log.</param>
internal sealed record DeploymentNews(DeploymentAnswer? Deployment, IReadOnlyList<CellAnswer> Stages, IReadOnlyList<LogLine> Lines)
{
    public static DeploymentNews Of(IReadOnlyList<Core.Engine.LogLine> lines) =>
        new(null, [], [.. lines.Select(ContractMapping.ToContract)]);

    /// <summary>The deployment, with the stages that have changed since <paramref name="sent"/>.</summary>
    public static DeploymentNews Of(DeploymentSnapshot snapshot, DeploymentSnapshot? sent) =>
        new(snapshot.Deployment.ToContract(), [.. Cells(snapshot).Except(Cells(sent))], []);

    private static IReadOnlyList<CellAnswer> Cells(DeploymentSnapshot? snapshot) =>
        snapshot is null ? [] : CellAnswer.Of(snapshot.Plan, snapshot.Attempts);
}
