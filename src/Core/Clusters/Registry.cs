namespace ClusterPanel.Core.Clusters;

/// <summary>How nodes reach a container registry. A mirror that needs a CA or a login has an entry of its own.</summary>
/// <param name="Host">Its name as in images, such as <c>docker.io</c> or <c>registry.example.com:5000</c>.</param>
public sealed record Registry(string Host)
{
    internal const string DockerHub = "docker.io";

    /// <summary>URLs that are asked first, in this order.</summary>
    public IReadOnlyList<string> Mirrors { get; init; } = [];

    /// <summary>The certificates of its CA as PEM, or null.</summary>
    public string? Ca { get; init; }

    /// <summary>The user of its login, or null.</summary>
    public string? User { get; init; }

    /// <summary>The password of its login, or null.</summary>
    public ClusterSecret? Password { get; init; }
}
