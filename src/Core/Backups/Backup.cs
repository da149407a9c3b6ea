using System.Collections.ObjectModel;
using System.Text.Json.Serialization;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Backups;

/// <summary>What the panel knows about a file on a target.</summary>
/// <param name="Id">ID of the backup. It is also that of the deployment that made it.</param>
/// <param name="ClusterId">The cluster, which may no longer exist, or <see cref="OfPanel"/>.</param>
/// <param name="Name">Name of the cluster.</param>
/// <param name="Origin">Why it was made.</param>
public sealed record Backup(Guid Id, Guid ClusterId, string Name, BackupOrigin Origin)
{
    /// <summary>Stands for the panel's own database wherever a cluster is named.</summary>
    public static readonly Guid OfPanel = Guid.Empty;

    /// <summary>The target that has the file.</summary>
    public Guid TargetId { get; init; }

    /// <summary>Name of the file.</summary>
    public string FileName { get; init; } = "";

    /// <summary>The moment whose state it has. Retention counts from here.</summary>
    public DateTimeOffset TakenAt { get; init; }

    /// <summary>When this panel made or imported it.</summary>
    public DateTimeOffset AddedAt { get; init; }

    /// <summary>Size of the file in bytes. Null until it is complete.</summary>
    public long? Size { get; init; }

    /// <summary>When the stored file was read back and restored. Null if this has not succeeded, and while the file is missing.</summary>
    public DateTimeOffset? VerifiedAt { get; init; }

    /// <summary>What that restore contained: the number of objects by resource, such as <c>pods</c>.</summary>
    public IReadOnlyDictionary<string, int> Objects { get; init; } = ReadOnlyDictionary<string, int>.Empty;

    /// <summary>The fingerprint of its recovery key. Only lists have it.</summary>
    [JsonIgnore]
    public string? KeyFingerprint { get; init; }

    /// <summary>The cluster's version. Null for the panel.</summary>
    public KubernetesVersion? Version { get; init; }

    /// <summary>The checksums of the archives with the cluster's own images, which the file lacks. Null if none are known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? ImageArchives { get; init; }

    /// <summary>Null if the panel found the file when it last looked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MissingFile? Missing { get; init; }

    /// <summary>This backup after the panel has not found its file.</summary>
    public Backup WithoutFile(DateTimeOffset now) => this with { Missing = Missing ?? new(now, VerifiedAt), VerifiedAt = null };

    /// <summary>This backup after the panel has found its file.</summary>
    public Backup WithFile() => this with { Missing = null, VerifiedAt = VerifiedAt ?? Missing?.VerifiedAt };
}
