using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Packages;

/// <summary>
/// A package that is being uploaded to the panel or downloaded by it. Its state is on the panel's disk and survives lost connections,
/// reloaded pages and restarts of the panel.
/// </summary>
public sealed record IncomingPackage
{
    /// <summary>ID of the transfer. The package gets another one.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>Name of the file.</summary>
    public required string FileName { get; init; }

    /// <summary>Size in bytes, or null until the server has reported it.</summary>
    public long? Size { get; init; }

    /// <summary>Number of bytes on the panel's disk.</summary>
    public long Received { get; init; }

    /// <summary>The URL of a download, without parts that can be secret. Null for an upload.</summary>
    public string? Address { get; init; }

    /// <summary>The expected SHA-256, or null.</summary>
    public string? Sha256 { get; init; }

    /// <summary>The URL for hosts, see <see cref="OfflinePackage.HostAddress"/>.</summary>
    public string? HostAddress { get; init; }

    /// <summary>The user who requested the transfer.</summary>
    public required Actor By { get; init; }

    /// <summary>Why the transfer is interrupted, or null.</summary>
    public Message? Problem { get; init; }

    /// <summary>True if only a user can resume the transfer.</summary>
    public bool IsStopped { get; init; }

    /// <summary>True if the panel has received all bytes. It then reads and checks the package.</summary>
    public bool IsWhole => Size == Received;
}
