namespace ClusterPanel.Core.Pki;

internal static class PkiMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PkiMessages));

    public static Message NamesMissing(NodeCertificate certificate, IReadOnlyList<string> otherMasters)
    {
        var text = Texts.Get([certificate.HostName, certificate.File, certificate.MissingNames]);
        return otherMasters.Count == 0 ? text : text + " " + Texts.Variant("Others", [otherMasters]);
    }

    // The rest of a sentence that begins with the name of a file.
    public static Message KubeconfigTooLong => Texts.Get();

    public static Message KubeconfigFieldNotUnique(string field) => Texts.Get([field]);

    public static Message AuthorityNotOfCa => Texts.Get();
    public static Message ClientCertificateNotSigned => Texts.Get();
    public static Message KeyNotOfCertificate => Texts.Get();
    public static Message KubeconfigUnreadable => Texts.Get();
    public static Message CertificateUnreadable => Texts.Get();

    public static Message CertificateCountOutOfRange(int max) => Texts.Get([max]);

    public static Message KeyTypeNotSupported => Texts.Get();
    public static Message NoPrivateKey => Texts.Get();
    public static Message AuthorityKeyTypeNotSupported => Texts.Get();
    public static Message AuthorityKeyNotOfCertificate => Texts.Get();

    // What a host has printed, for errors about it.
    public static Message CertificatesAnswer => Texts.Get();

    public static Message CertificateAnswer(string file) => Texts.Get([file]);

    public static Message ServedCertificate => Texts.Get();
    public static Message CertificateList => Texts.Get();
    public static Message FileName => Texts.Get();
    public static Message Subject => Texts.Get();
    public static Message Issuer => Texts.Get();
    public static Message NameList => Texts.Get();
    public static Message Name => Texts.Get();

    public static Message AuthorityFileMissing(string master, string file) => Texts.Get([master, file]);

    public static Message AuthorityHasIssuer(string master, string file, string issuer) => Texts.Get([master, file, issuer]);
}
