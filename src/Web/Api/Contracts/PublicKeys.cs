namespace ClusterPanel.Web.Api.Contracts;

/// <summary>The public half of a credential's private key.</summary>
/// <param name="PublicKey">A line for the file authorized_keys of the user on the hosts.</param>
/// <param name="Fingerprint">Its fingerprint, as ssh-keygen shows it.</param>
/// <param name="InstallCommand">The shell command that adds the line. Run it on each host as the credential's user.</param>
internal sealed record PublicKeyAnswer(string PublicKey, string Fingerprint, string InstallCommand);
