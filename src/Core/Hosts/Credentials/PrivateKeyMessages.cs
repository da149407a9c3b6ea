using System.Globalization;

namespace ClusterPanel.Core.Hosts;

/// <summary>What the panel says about private keys. A member's name is its key and stays when the text changes.</summary>
internal static class PrivateKeyMessages
{
    public const string NotAKey = "This is not a private key. Paste the content of the key file, from -----BEGIN to END-----.";
    public const string PathOfAFile = "This is the path of a file. Paste the file's content, from -----BEGIN to END-----.";
    public const string PublicKey = "This is a public key. Paste the private one: the file without .pub, from -----BEGIN to END-----.";
    public const string SshCertificate =
        "This is an SSH certificate. Paste the private key that belongs to it: the file without -cert.pub.";
    public const string Certificate =
        "This is a certificate, and contains no private key. Paste the file that you log in to the hosts with, such as ~/.ssh/id_ed25519.";
    public const string PgpKey = "This is a PGP key. Paste the file that you log in to the hosts with, such as ~/.ssh/id_ed25519.";

    public const string FirstLineMissing =
        "The first line of this private key is missing. Copy the whole file again, from -----BEGIN to END-----.";
    public const string Incomplete = "A part of this private key is missing. Copy the whole file again, from -----BEGIN to END-----.";
    public const string PuttyIncomplete =
        "A part of this PuTTY key is missing. Copy the whole file again, from PuTTY-User-Key-File to Private-MAC.";

    public static string SeveralKeys(int count) =>
        string.Create(CultureInfo.InvariantCulture, $"This text contains {count} private keys. Paste only the one for these hosts.");

    public static string UnexpectedCharacter(char character)
    {
        var shown = InputText.IsPlain(character.ToString())
            ? $"the character {character}"
            : string.Create(CultureInfo.InvariantCulture, $"the character U+{(int)character:X4}");
        return $"This private key contains {shown}, which no key has. Copy it again from its file.";
    }

    public const string SecurityKey =
        "This key works only together with its hardware security key (FIDO2), which the panel cannot use. "
        + "Let the panel create a key pair, or paste a key without hardware.";
    public const string Dsa = "This is a DSA key, which current SSH servers reject. Use an Ed25519, ECDSA or RSA key.";
    public const string OtherCurve =
        "SSH does not support the elliptic curve of this key. Use an Ed25519 or RSA key, or ECDSA with P-256, P-384 or P-521.";
    public const string OtherKind = "SSH does not support this kind of key. Use an Ed25519, ECDSA or RSA key.";

    public static string OldPuttyFormat(string version) =>
        $"This PuTTY key has the old format {version}. Open it in PuTTYgen, save it again, and paste the new file.";

    public const string CreatedAndEntered =
        "The panel creates a key pair only for the kind PrivateKey, and only if the request contains no key, passphrase or password.";

    public const string InstallPublicKey = "Install the public key";

    // In place of a credential's name.
    public const string OneTimePassword = "one-time password";

    public static string CredentialWithoutKey(Credential credential) =>
        $"The credential {credential.Name} has a password, and therefore no public key.";

    public const string PuttyCertificate =
        "This PuTTY key contains a certificate. Remove the certificate in PuTTYgen, save the key, and paste the new file.";
}
