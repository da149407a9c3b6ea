using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Data from a master that a joining node needs. It travels over SSH, stays in memory and is never logged.</summary>
public static class JoinMaterial
{
    /// <summary>
    /// The files that a joining master needs in <c>/etc/kubernetes/pki</c> when certificates are copied manually. Source:
    /// https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/#manual-certs
    /// </summary>
    public static readonly IReadOnlyList<string> PkiFiles =
    [
        "ca.crt",
        "ca.key",
        "sa.key",
        "sa.pub",
        "front-proxy-ca.crt",
        "front-proxy-ca.key",
        "etcd/ca.crt",
        "etcd/ca.key",
    ];

    /// <summary>
    /// The hash by which kubeadm recognizes a CA: SHA-256 of the certificate's SubjectPublicKeyInfo, in lowercase hexadecimal.
    /// </summary>
    /// <param name="caCertificate">The CA's certificate in PEM.</param>
    /// <exception cref="CryptographicException">The text is not a certificate.</exception>
    public static string CaHash(string caCertificate)
    {
        using var certificate = X509Certificate2.CreateFromPem(caCertificate);
        return Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
    }
}
