namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A credential without its secrets.</summary>
/// <param name="Id">ID.</param>
/// <param name="Name">Its name.</param>
/// <param name="User">SSH user.</param>
/// <param name="Kind">Password or PrivateKey.</param>
/// <param name="HasSudoPassword">True if a sudo password is stored.</param>
/// <param name="ChangedAt">When its secrets last changed.</param>
/// <param name="Scope">Addresses, networks and DNS names of hosts that may use it, or null until it has hosts.</param>
internal sealed record CredentialAnswer(
    Guid Id,
    string Name,
    string User,
    CredentialKind Kind,
    bool HasSudoPassword,
    DateTimeOffset ChangedAt,
    IReadOnlyList<string>? Scope
);

/// <summary>What the panel logs in with.</summary>
internal enum CredentialKind
{
    Password,
    PrivateKey,
}
