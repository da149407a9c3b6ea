using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Web.Feeds;

/// <summary>The state of a deployment.</summary>
/// <param name="Plan">Its plan, which never changes.</param>
/// <param name="Attempts">All attempts, oldest first.</param>
/// <param name="Requests">The requests of operators.</param>
public sealed record DeploymentSnapshot(
    Deployment Deployment,
    Plan Plan,
    IReadOnlyList<Attempt> Attempts,
    IReadOnlyList<DeploymentRequest> Requests
)
{
    /// <summary>The first request of a kind, or null. One that has ended has none: its reason says who stopped it.</summary>
    public DeploymentRequest? Request(RequestKind kind) => Deployment.HasEnded ? null : Requests.FirstOrDefault(r => r.Kind == kind);

    /// <summary>Hosts that operators have skipped.</summary>
    public IReadOnlyList<ClusterMember> Skipped =>
        [.. Plan.Members().Where(m => Requests.Any(r => r.Kind == RequestKind.Skip && r.HostId == m.HostId))];
}
