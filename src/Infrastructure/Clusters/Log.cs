using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

internal static partial class Log
{
    [LoggerMessage(Level = LogLevel.Error, Message = "Writing the history of the clusters' health failed")]
    public static partial void HistoryNotWritten(ILogger logger, Exception exception);

    [LoggerMessage(Level = LogLevel.Information, Message = "Cluster {Cluster} is read through {Master}")]
    public static partial void Through(ILogger logger, string cluster, string master);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cluster {Cluster} cannot be read through {Master}: {Reason}")]
    public static partial void NotThrough(ILogger logger, string cluster, string master, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cluster {Cluster}: Node {Node} of a host that was removed but not cleaned registered again; cordoned it"
    )]
    public static partial void Cordoned(ILogger logger, string cluster, string node);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Cluster {Cluster}: workers that missed a change of masters are reachable again; "
            + "deployment {Deployment} updates their load balancers"
    )]
    public static partial void ListsSet(ILogger logger, string cluster, Guid deployment);

    [LoggerMessage(Level = LogLevel.Error, Message = "Reading the state of the clusters failed; retrying")]
    public static partial void WatchFailed(ILogger logger, Exception exception);
}
