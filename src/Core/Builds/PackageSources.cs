namespace ClusterPanel.Core.Builds;

/// <summary>Where builds download from. Without any of these settings, that is upstream.</summary>
public sealed record PackageSources
{
    /// <summary>The rule that stands for the mirrors in mainland China.</summary>
    public const string China = "china";

    /// <summary>Rules that replace the beginnings of upstream's names: <see cref="China"/>, or <c>FROM=TO</c>.</summary>
    public IReadOnlyList<string> Mirrors { get; init; } = [];

    /// <summary>URL of a proxy, or empty for that of the panel's environment.</summary>
    public string Proxy { get; init; } = "";

    /// <summary>Servers and domains that are reached without <see cref="Proxy"/>.</summary>
    public IReadOnlyList<string> NoProxy { get; init; } = [];

    /// <summary>CAs in PEM that are trusted beside those of the system, or empty.</summary>
    public string Authorities { get; init; } = "";

    /// <summary>For registries, file servers and the proxy.</summary>
    public IReadOnlyList<SourceCredential> Credentials { get; init; } = [];
}

/// <summary>A user of a server.</summary>
/// <param name="Server">Its name, with the port unless that is the usual one.</param>
/// <param name="User">The user name.</param>
/// <param name="Password">Null stands for the stored one.</param>
public sealed record SourceCredential(string Server, string User, string? Password)
{
    /// <summary>Without the password.</summary>
    public override string ToString() => $"{User}@{Server}";
}
