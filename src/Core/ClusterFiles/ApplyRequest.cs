using System.Collections.ObjectModel;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A cluster file, and what its user says about it. The panel stores this encrypted until all changes have run.</summary>
/// <param name="File">The file's text.</param>
public sealed record ApplyRequest(string File)
{
    /// <summary>The contents of the secrets that the file names.</summary>
    public IReadOnlyDictionary<string, byte[]> Secrets { get; init; } = ReadOnlyDictionary<string, byte[]>.Empty;

    /// <summary>The ID that the cluster gets if it is new. Its plan depends on it.</summary>
    public Guid NewClusterId { get; init; } = Guid.NewGuid();

    /// <summary>True to remove the nodes that the file does not have.</summary>
    public bool Prune { get; init; }

    /// <summary>The removed nodes that are powered off.</summary>
    public IReadOnlyList<string> PoweredOff { get; init; } = [];

    /// <summary>Names of the accepted risks.</summary>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>Codes of the accepted <see cref="ApplyPreview.HostWarnings"/>.</summary>
    public IReadOnlyList<string> AcceptedWarnings { get; init; } = [];

    /// <summary>The timeout of each drain, or null for the default.</summary>
    public int? DrainMinutes { get; init; }

    /// <summary>How many workers are upgraded at once, or null for one.</summary>
    public int? WorkersAtOnce { get; init; }

    /// <summary>True if an upgrade also updates the runtime and the add-ons.</summary>
    public bool UpdateParts { get; init; }

    /// <summary>True if the package's parts then also replace newer ones.</summary>
    public bool AllowDowngrade { get; init; }
}
