namespace ClusterPanel.Core.Hosts;

/// <summary>What the panel says about private keys. A member's name is its key and stays when the text changes.</summary>
internal static class PrivateKeyMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PrivateKeyMessages));

    public static Message NotAKey => Texts.Get();
    public static Message PathOfAFile => Texts.Get();
    public static Message PublicKey => Texts.Get();
    public static Message SshCertificate => Texts.Get();
    public static Message Certificate => Texts.Get();
    public static Message PgpKey => Texts.Get();
    public static Message FirstLineMissing => Texts.Get();
    public static Message Incomplete => Texts.Get();
    public static Message PuttyIncomplete => Texts.Get();

    public static Message SeveralKeys(int count) => Texts.Get([count]);

    public static Message UnexpectedCharacter(char character)
    {
        var shown = InputText.IsPlain(character.ToString())
            ? Texts.Variant("Printable", [character])
            : Texts.Variant("CodePoint", [(int)character]);
        return Texts.Get([shown]);
    }

    public static Message SecurityKey => Texts.Get();
    public static Message Dsa => Texts.Get();
    public static Message OtherCurve => Texts.Get();
    public static Message OtherKind => Texts.Get();

    public static Message OldPuttyFormat(string version) => Texts.Get([version]);

    public static Message CreatedAndEntered => Texts.Get();
    public static Message InstallPublicKey => Texts.Get();

    // In place of a credential's name.
    public static Message OneTimePassword => Texts.Get();

    public static Message CredentialWithoutKey(Credential credential) => Texts.Get([credential.Name]);

    public static Message PuttyCertificate => Texts.Get();
}
