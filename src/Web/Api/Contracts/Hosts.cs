namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A host of the inventory.</summary>
/// <param name="Id">ID.</param>
/// <param name="Name">Name in the inventory.</param>
/// <param name="Address">IP address or DNS name that the panel connects to.</param>
/// <param name="Port">SSH port.</param>
/// <param name="User">SSH user, if it differs from the credential's.</param>
/// <param name="CredentialId">ID of the credential for these hosts.</param>
/// <param name="SeenFingerprint">Fingerprint of the host key that it presented last.</param>
/// <param name="TrustedFingerprint">Fingerprint of the approved host key. Without one, the panel sends nothing to the host.</param>
/// <param name="LastError">Why the last connection failed, or null.</param>
/// <param name="HostName">The host's own hostname, once its facts are read.</param>
/// <param name="OperatingSystem">Operating system, once the host's facts are read.</param>
/// <param name="Cpus">Number of CPUs, once the host's facts are read.</param>
/// <param name="FactsAt">When the panel last read its facts.</param>
/// <param name="AnsweredAt">When it last answered the panel, or null.</param>
/// <param name="OldSshAlgorithms">SHA-1 algorithms that its SSH server requires; empty for current servers.</param>
/// <param name="BastionId">ID of the host through which the panel reaches it, or null.</param>
/// <param name="Labels">Its labels, in alphabetical order.</param>
/// <param name="DisplayName">Name for people: its hostname if its name was generated from its address, otherwise its name.</param>
internal sealed record HostAnswer(
    Guid Id,
    string Name,
    string Address,
    int Port,
    string? User,
    Guid CredentialId,
    string? SeenFingerprint,
    string? TrustedFingerprint,
    string? LastError,
    string? HostName,
    string? OperatingSystem,
    int? Cpus,
    DateTimeOffset? FactsAt,
    DateTimeOffset? AnsweredAt,
    IReadOnlyList<string> OldSshAlgorithms,
    Guid? BastionId,
    IReadOnlyList<string> Labels,
    string? DisplayName
)
{
    public static HostAnswer Of(Core.Hosts.Host host) =>
        new(
            host.Id,
            host.Name,
            host.Address,
            host.Port,
            host.User,
            host.CredentialId,
            host.SeenKey?.Fingerprint,
            host.TrustedKey?.Fingerprint,
            host.LastError?.English,
            host.Facts?.HostName,
            host.Facts?.OperatingSystem,
            host.Facts?.Cpus,
            host.FactsAt,
            host.AnsweredAt,
            host.Facts?.OldSshAlgorithms ?? [],
            host.BastionId,
            Core.Hosts.HostLabels.Read(host.Labels),
            Core.Hosts.HostNaming.NewName(host) ?? host.Name
        );
}

/// <summary>What a known_hosts file changed for a host.</summary>
/// <param name="Id">ID of the host.</param>
/// <param name="Name">Its name in the inventory.</param>
/// <param name="TrustedFingerprint">Fingerprint of the host key that is approved now, or null.</param>
/// <param name="Problem">Why no key was approved, or null.</param>
/// <param name="Code">The problem's code. Hosts.KnownHostMissing means that the file says nothing about the host.</param>
internal sealed record KnownHostAnswer(Guid Id, string Name, string? TrustedFingerprint, string? Problem, string? Code)
{
    public static KnownHostAnswer Of(Core.Hosts.KnownHostResult result) =>
        new(result.Host.Id, result.Host.Name, result.Host.TrustedKey?.Fingerprint, result.Problem?.English, result.Problem?.Code);
}
