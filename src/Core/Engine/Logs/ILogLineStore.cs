namespace ClusterPanel.Core.Engine;

/// <summary>
/// Stores the lines of deployment logs, and the offsets up to which their sources were read. <see cref="DeploymentLog"/> writes them, pages
/// and API clients read them.
/// </summary>
public interface ILogLineStore
{
    /// <summary>
    /// Appends lines with the numbers <paramref name="first"/>, +1, +2 and so on, together with the offsets of their sources. The lease
    /// holder assigns the numbers. If it does not know whether a call succeeded, it can repeat it, and each line is stored once.
    /// </summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    /// <exception cref="InvalidOperationException">The numbers do not continue the log.</exception>
    Task AppendAsync(
        Lease lease,
        long first,
        IReadOnlyList<NewLogLine> lines,
        IReadOnlyList<StreamOffsets> offsets,
        CancellationToken cancellationToken
    );

    /// <summary>Number of the last line, or 0 if the log is empty.</summary>
    Task<long> ReadLastSequenceAsync(Guid deploymentId, CancellationToken cancellationToken);

    /// <summary>The offsets up to which a unit's output was read. Zero at first.</summary>
    Task<StreamOffsets> ReadOffsetsAsync(Guid deploymentId, string unit, CancellationToken cancellationToken);

    /// <summary>The selected lines, in order.</summary>
    Task<IReadOnlyList<LogLine>> ReadAsync(Guid deploymentId, LogQuery query, CancellationToken cancellationToken);
}
