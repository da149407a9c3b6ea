namespace ClusterPanel.Core.Hosts;

/// <summary>Reads private keys as SSH connections do, and creates new ones.</summary>
public interface IPrivateKeys
{
    /// <summary>What is wrong with the key or its passphrase, or null if SSH connections can use them.</summary>
    FieldError? Check(string privateKey, string? passphrase);

    /// <summary>Creates a private key without a passphrase, in the form of a key file.</summary>
    string Create();

    /// <summary>The public half of a valid private key.</summary>
    /// <param name="privateKey">The private key.</param>
    /// <param name="passphrase">Its passphrase, or null.</param>
    /// <param name="comment">The comment after the key, which shows on hosts where it comes from.</param>
    SshPublicKey PublicHalf(string privateKey, string? passphrase, string comment);
}
