namespace ClusterPanel.Core.Builds;

/// <summary>The builds, which the panel runs in the background, one at a time.</summary>
public interface IBuilds
{
    /// <summary>All builds, oldest first.</summary>
    IReadOnlyList<Build> List();

    /// <summary>Adds a build and returns it, or returns one with the same order that has not ended.</summary>
    /// <exception cref="InvalidInputException">A field of the order is invalid.</exception>
    /// <exception cref="ConflictException">The disk is full, or too many builds wait.</exception>
    Build Add(Build build, BuildOrder order);

    /// <summary>Queues a failed build again.</summary>
    /// <exception cref="ConflictException">The disk is full.</exception>
    void Retry(Build build);

    /// <summary>Cancels and removes a build. A package that it has registered stays.</summary>
    void Delete(Guid id);
}
