using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A host that a file names.</summary>
/// <param name="Wanted">How the file reaches it.</param>
/// <param name="Credential">Name of the credential that the file gives it, or null.</param>
/// <param name="Host">The panel's host, or null if it has yet to be added.</param>
public sealed record FileHost(NewHost Wanted, string? Credential, Host? Host)
{
    /// <summary>The host's name in the panel.</summary>
    public string Name => Host?.Name ?? Wanted.Name;

    internal string Path { get; init; } = "";

    internal NodeRole Role { get; init; }

    internal string? NodeAddress { get; init; }

    /// <summary>Null if the node's labels and taints stay.</summary>
    internal string? Labels { get; init; }

    internal bool IsReady => Host is { TrustedKey: not null, Facts: not null };
}
