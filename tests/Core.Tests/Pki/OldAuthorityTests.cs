using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Pki;

public sealed class OldAuthorityTests
{
    [Fact]
    public void Issue_AuthorityWithoutKeyIdentifier_SignsAValidCertificate()
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=kubernetes", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        using var old = request.CreateSelfSigned(Samples.Now, Samples.Now.AddYears(10));
        using var authority = CertificateAuthority.Open(new(old.ExportCertificatePem(), key.ExportRSAPrivateKeyPem()));

        var client = authority.Issue(new("kubernetes-admin", null, CertificateUsage.Client, []), Samples.Now, 99, Samples.Keys);

        var kubeconfig = KubeconfigText.Of(new("admin.conf", "kubernetes-admin", null, "https://h1"), authority.Certificate, client);
        Assert.True(AdminKubeconfig.Read(kubeconfig).Trusts(old));
    }
}
