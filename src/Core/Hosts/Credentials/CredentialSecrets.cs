using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>The secrets of a credential. They are stored encrypted, and only SSH connections use them.</summary>
public sealed record CredentialSecrets
{
    /// <summary>The SSH user's password. With a private key, only for hosts that require both.</summary>
    public string? Password { get; init; }

    /// <summary>Private key in OpenSSH, PEM or PuTTY format. Null for a password.</summary>
    public string? PrivateKey { get; init; }

    /// <summary>Passphrase of <see cref="PrivateKey"/>, or null.</summary>
    public string? Passphrase { get; init; }

    /// <summary>True for a key pair that the panel creates. Its private key never leaves the panel, so nobody can enter it again.</summary>
    public bool IsPanelKey { get; init; }

    /// <summary>Password for sudo. Null if the user is root, or sudo needs none.</summary>
    public string? SudoPassword { get; init; }

    /// <summary>Every secret, for the redaction of logs.</summary>
    public IEnumerable<string> All() => new[] { Password, PrivateKey, Passphrase, SudoPassword }.OfType<string>().Where(s => s.Length > 0);

    /// <summary>
    /// Compares the stored secrets with those that a user enters to prove knowledge of them. The errors use the same field names as for new
    /// secrets.
    /// </summary>
    public IReadOnlyList<FieldError> Compare(CredentialSecrets given)
    {
        var errors = new List<FieldError>();
        if (Password is not null && !Same(Password, given.Password))
        {
            errors.Add(new("password", HostsMessages.PasswordWrong));
        }

        if (PrivateKey is not null && !Same(PrivateKeyText.Read(PrivateKey).Text, PrivateKeyText.Read(given.PrivateKey ?? "").Text))
        {
            errors.Add(new("privateKey", HostsMessages.PrivateKeyWrong));
        }

        // The panel sends sudo's password to the host too, so knowledge of the key alone is not enough.
        if (!string.IsNullOrEmpty(SudoPassword) && SudoPassword != Password && !Same(SudoPassword, given.SudoPassword))
        {
            errors.Add(new("sudoPassword", HostsMessages.SudoPasswordWrong));
        }

        return errors;
    }

    /// <summary>Omits the secrets, because logs could contain the text.</summary>
    public override string ToString() => nameof(CredentialSecrets);

    private static bool Same(string stored, string? given) =>
        CryptographicOperations.FixedTimeEquals(
            SHA256.HashData(Encoding.UTF8.GetBytes(stored)),
            SHA256.HashData(Encoding.UTF8.GetBytes(given ?? ""))
        );
}
