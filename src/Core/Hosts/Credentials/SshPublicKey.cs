namespace ClusterPanel.Core.Hosts;

/// <summary>The public half of a key pair. A host that knows it accepts logins with the private half.</summary>
/// <param name="Line">Type, key and comment: a line of <c>authorized_keys</c>.</param>
/// <param name="Fingerprint">OpenSSH's format: <c>SHA256:</c> and the unpadded base64 of the key's SHA-256.</param>
public sealed record SshPublicKey(string Line, string Fingerprint)
{
    /// <summary>
    /// The shell command that makes a host accept the key for the user who runs it. The line break before the key protects the last line of
    /// a file that does not end with one.
    /// </summary>
    public string InstallCommand => ShellScript.Text("append-public-key", ("LINE", ShellText.Quote(Line)));
}
