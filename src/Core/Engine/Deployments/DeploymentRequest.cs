namespace ClusterPanel.Core.Engine;

/// <summary>
/// A user's request for a deployment. It is stored, because the process that receives it is often not the one that runs the deployment. The
/// lease holder reads it.
/// </summary>
public sealed class DeploymentRequest
{
    /// <summary>ID of the request. Later requests have higher numbers.</summary>
    public long Id { get; init; }

    /// <summary>ID of the deployment.</summary>
    public required Guid DeploymentId { get; init; }

    /// <summary>What the user requests.</summary>
    public required RequestKind Kind { get; init; }

    /// <summary>ID of the host for Retry and Skip, or null.</summary>
    public Guid? HostId { get; init; }

    /// <summary>Key of the failed stage for Retry, or null.</summary>
    public string? Stage { get; init; }

    /// <summary>Number of the failed attempt for Retry, or null. The request does not apply to later failures.</summary>
    public int? Attempt { get; init; }

    /// <summary>Name of the user.</summary>
    public required string By { get; init; }

    /// <summary>When the user sent the request.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>A request to retry a failed attempt.</summary>
    public static DeploymentRequest Retry(Attempt failed, string by, DateTimeOffset at) =>
        new()
        {
            DeploymentId = failed.DeploymentId,
            Kind = RequestKind.Retry,
            HostId = failed.HostId,
            Stage = failed.Stage,
            Attempt = failed.Number,
            By = by,
            At = at,
        };
}
