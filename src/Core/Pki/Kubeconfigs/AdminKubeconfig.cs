using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// Credentials of the cluster's administrator: the CA of the API servers, and a client certificate with its key. The panel uses nothing
/// else from a kubeconfig, because it can name programs and files that its reader would run and open. Kubeconfigs for users are written
/// from scratch.
/// </summary>
public sealed record AdminKubeconfig
{
    // kubeadm's file has 6 KiB. During the manual replacement of a CA it contains both.
    private const int MaxLength = 256 * 1024;

    private AdminKubeconfig(string authority, CertificateAndKey client) => (Authority, Client) = (authority, client);

    /// <summary>Certificate of the CA in PEM. Several certificates while the CA is being replaced.</summary>
    public string Authority { get; }

    /// <summary>The administrator's certificate and key. Intermediate certificates follow it, if there are any.</summary>
    public CertificateAndKey Client { get; }

    /// <summary>The <see cref="AdminGroup"/> in the certificate, or null.</summary>
    public string? Group => CertificateProfile.Of(Client.Certificate).Organization;

    /// <summary>Reads the credentials from a kubeconfig and checks that they belong together.</summary>
    /// <param name="kubeconfig">A kubeconfig with embedded data, as kubeadm writes it to <c>admin.conf</c>.</param>
    /// <exception cref="FormatException">
    /// A part is missing, or the parts do not belong together. The message is a sentence without a subject, for example "has no CA".
    /// </exception>
    public static AdminKubeconfig Read(string kubeconfig)
    {
        if (kubeconfig.Length > MaxLength)
        {
            throw new MalformedException(PkiMessages.KubeconfigTooLong);
        }

        var authorities = Certificates(kubeconfig, "certificate-authority-data");
        var chain = Certificates(kubeconfig, "client-certificate-data");
        const string KeyField = "client-key-data";
        var key = KubeconfigText.Data(kubeconfig, KeyField) ?? throw new MalformedException(PkiMessages.KubeconfigFieldNotUnique(KeyField));
        try
        {
            if (authorities.Any(a => !CertificateBundle.IsAuthority(a)))
            {
                throw new MalformedException(PkiMessages.AuthorityNotOfCa);
            }

            if (CertificateBundle.IsAuthority(chain[0]) || !IsSigned(chain, authorities))
            {
                throw new MalformedException(PkiMessages.ClientCertificateNotSigned);
            }

            return new AdminKubeconfig(
                CertificateBundle.Text(authorities),
                new CertificateAndKey(CertificateBundle.Text(chain), KeyOf(chain[0], key))
            );
        }
        catch (Exception e) when (e is not FormatException)
        {
            // Extensions and keys are parsed when they are used, and the libraries throw many types of exceptions for invalid ones.
            throw new MalformedException(PkiMessages.KubeconfigUnreadable, e);
        }
        finally
        {
            foreach (var certificate in authorities.Concat(chain))
            {
                certificate.Dispose();
            }
        }
    }

    /// <summary>True if both have the same CAs. Compares their keys, because a CA's certificate can be renewed.</summary>
    public bool HasCaOf(AdminKubeconfig other) => Keys(Authority).SetEquals(Keys(other.Authority));

    /// <summary>True for the certificate of one of these CAs.</summary>
    public bool Trusts(X509Certificate2 authority) => Keys(Authority).Contains(CertificateBundle.KeyHash(authority));

    /// <summary>A copy of these credentials, with those certificates of their CAs that end later.</summary>
    /// <param name="authorities">Certificates in PEM.</param>
    public AdminKubeconfig WithExtended(string authorities) => new(AuthorityExtension.Update(Authority, authorities), Client);

    /// <summary>A kubeconfig for an address of the API server.</summary>
    /// <param name="server">Name or IP address.</param>
    /// <param name="port">TCP port.</param>
    public string Text(string server, int port)
    {
        var host = server.Contains(':') ? $"[{server}]" : server;
        return KubeconfigText.Of(
            new KubeconfigProfile(
                "admin.conf",
                "kubernetes-admin",
                null,
                string.Create(CultureInfo.InvariantCulture, $"https://{host}:{port}")
            ),
            Authority,
            Client
        );
    }

    /// <summary>Omits the key, because logs could contain the text.</summary>
    public override string ToString() => nameof(AdminKubeconfig);

    private static X509Certificate2Collection Certificates(string kubeconfig, string field) =>
        CertificateBundle.Read(
            KubeconfigText.Data(kubeconfig, field) ?? throw new MalformedException(PkiMessages.KubeconfigFieldNotUnique(field))
        );

    // Ignores the validity: the API server checks it, and the host's clock can be ahead of the panel's.
    private static bool IsSigned(X509Certificate2Collection certificates, X509Certificate2Collection authorities)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy = CertificatePolicy.For(authorities);
        chain.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(CertificateUsages.Client));
        chain.ChainPolicy.ExtraStore.AddRange(certificates);
        return chain.Build(certificates[0]);
    }

    private static string KeyOf(X509Certificate2 certificate, string key)
    {
        try
        {
            using var pair = X509Certificate2.CreateFromPem(certificate.ExportCertificatePem(), key);
            using var rsa = pair.GetRSAPrivateKey();
            using var ecdsa = pair.GetECDsaPrivateKey();
            return (
                    rsa?.ExportRSAPrivateKeyPem()
                    ?? ecdsa?.ExportECPrivateKeyPem()
                    ?? throw new CryptographicException(PkiMessages.KeyTypeNotSupported.English)
                ) + "\n";
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            throw new MalformedException(PkiMessages.KeyNotOfCertificate, e);
        }
    }

    private static HashSet<string> Keys(string authority) => [.. CertificateBundle.Read(authority).Select(CertificateBundle.KeyHash)];
}
