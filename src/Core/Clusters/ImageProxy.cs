namespace ClusterPanel.Core.Clusters;

/// <summary>The HTTP proxy through which the container runtimes pull images.</summary>
/// <param name="Url">Its URL without a login, such as <c>http://proxy.example.com:3128</c>.</param>
public sealed record ImageProxy(string Url)
{
    /// <summary>The user of its login, or null.</summary>
    public string? User { get; init; }

    /// <summary>The password of its login, or null.</summary>
    public ClusterSecret? Password { get; init; }

    /// <summary>Names, domains and networks that nodes reach directly, besides those of the cluster.</summary>
    public IReadOnlyList<string> NoProxy { get; init; } = [];
}
