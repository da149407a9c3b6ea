using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Builds;

/// <summary>The state of a build. It is on the panel's disk, so a restarted panel continues.</summary>
/// <param name="Id">ID of the build. The package gets another one.</param>
/// <param name="Version">The version as it was ordered, and the patch when that is known.</param>
/// <param name="Architecture">The package's architecture.</param>
/// <param name="By">Who ordered it.</param>
/// <param name="CreatedAt">When it was ordered.</param>
public sealed record Build(Guid Id, string Version, string Architecture, Actor By, DateTimeOffset CreatedAt)
{
    /// <summary>How far it is.</summary>
    public BuildStatus Status { get; init; }

    /// <summary>Number of the package's files and images, or 0 until it is known.</summary>
    public int Parts { get; init; }

    /// <summary>How many of them are downloaded and verified.</summary>
    public int FetchedParts { get; init; }

    /// <summary>The build's downloads so far. What the cache had is not among them.</summary>
    public IReadOnlyList<Transfer> Transfers { get; init; } = [];

    /// <summary>Why it has failed, and what to do.</summary>
    public Message? Problem { get; init; }

    /// <summary>ID of the package that it needs until it has ended, or null.</summary>
    public Guid? BasedOn { get; init; }

    /// <summary>ID of the package, once it is registered.</summary>
    public Guid? PackageId { get; init; }

    /// <summary>True if it has succeeded or failed.</summary>
    public bool HasEnded => Status is BuildStatus.Succeeded or BuildStatus.Failed;

    /// <summary>Names the parts whose source could not say whether they have newer patches. Null if all could.</summary>
    public Message? Warning { get; init; }

    /// <summary>The package, for people.</summary>
    public Message Title => BuildMessages.BuildTitle(Version, Architecture);
}

/// <summary>How far a build is.</summary>
public enum BuildStatus
{
    /// <summary>Waits for the builds before it.</summary>
    Queued,

    /// <summary>Finds and downloads the parts.</summary>
    Fetching,

    /// <summary>Packs and checks the package.</summary>
    Packing,

    /// <summary>The package is registered.</summary>
    Succeeded,

    /// <summary>Stopped until a user retries it.</summary>
    Failed,
}
