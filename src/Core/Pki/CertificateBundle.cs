using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ClusterPanel.Core.Pki;

/// <summary>Files with one or more certificates, such as <c>ca.crt</c> while a CA is being replaced.</summary>
internal static class CertificateBundle
{
    private const int MaxCertificates = 10;

    /// <summary>The certificates in a text. The caller must dispose them.</summary>
    /// <exception cref="FormatException">The text contains no certificate, an invalid one, or too many.</exception>
    public static X509Certificate2Collection Read(string? pem)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(pem);
        }
        catch (CryptographicException e)
        {
            throw new MalformedException(PkiMessages.CertificateUnreadable, e);
        }

        return certificates.Count is > 0 and <= MaxCertificates
            ? certificates
            : throw new MalformedException(PkiMessages.CertificateCountOutOfRange(MaxCertificates));
    }

    /// <summary>The certificates in PEM, without other text.</summary>
    public static string Text(X509Certificate2Collection certificates) =>
        string.Concat(certificates.Select(c => c.ExportCertificatePem() + "\n"));

    public static bool IsAuthority(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509BasicConstraintsExtension>().Any(e => e.CertificateAuthority);

    /// <summary>Hash of the public key. It identifies a CA, even after its certificate was renewed.</summary>
    public static string KeyHash(X509Certificate2 certificate) =>
        Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
}
