using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Pki;

/// <summary>A kubeconfig from a master starts no program on the panel's server or on its users' computers.</summary>
public sealed class AdminKubeconfigTests
{
    private static readonly TestCluster Cluster = TestCluster.One,
        Other = TestCluster.Other;

    [Fact]
    public void Text_OfKubeadmsKubeconfig_DiffersOnlyInTheServer() =>
        Assert.Equal(
            Cluster.Kubeconfig().Replace("apiserver.cluster.local", "10.0.0.11", StringComparison.Ordinal),
            Cluster.Admin.Text("10.0.0.11", 6443)
        );

    [Fact]
    public void Text_IPv6_HasBrackets() =>
        Assert.Contains("    server: https://[fd00::1]:6443\n", Cluster.Admin.Text("fd00::1", 6443), StringComparison.Ordinal);

    [Theory]
    [InlineData("    exec:\n      apiVersion: client.authentication.k8s.io/v1\n      command: /bin/canary")]
    [InlineData("    auth-provider:\n      config:\n        cmd-path: /bin/canary\n      name: gcp")]
    [InlineData("    tokenFile: /var/lib/canary")]
    [InlineData("    client-certificate: /var/lib/canary\n    client-key: /var/lib/canary")]
    [InlineData("- name: canary\n  user: {exec: {command: canary}}")]
    public void Read_ProgramsAndFiles_AreIgnored(string more)
    {
        var admin = AdminKubeconfig.Read(Cluster.Kubeconfig(more: more));

        Assert.Equal(Cluster.Admin, admin);
        Assert.DoesNotContain("canary", admin.Text("10.0.0.11", 6443), StringComparison.Ordinal);
    }

    public static TheoryData<string, string> Bad =>
        new()
        {
            { "", "does not hold exactly one certificate-authority-data" },
            { "users:\n- user:\n    exec:\n      command: /bin/canary\n", "does not hold exactly one certificate-authority-data" },
            { Cluster.Kubeconfig() + Cluster.Kubeconfig(), "does not hold exactly one certificate-authority-data" },
            { Cluster.Kubeconfig(authority: "nothing"), "must hold 1 to 10 certificates" },
            { Cluster.Kubeconfig(authority: Cluster.Client.Certificate), "has a CA certificate that is not marked as a CA (CA:TRUE)" },
            {
                Cluster.Kubeconfig(authority: Other.Authority.Certificate),
                "has a certificate that is not a client certificate signed by its CA"
            },
            {
                Cluster.Kubeconfig(certificate: Cluster.Issue(CertificateUsage.Server).Certificate),
                "has a certificate that is not a client certificate signed by its CA"
            },
            {
                Cluster.Kubeconfig(certificate: Cluster.Authority.Certificate, key: Cluster.Authority.Key),
                "has a certificate that is not a client certificate signed by its CA"
            },
            {
                Cluster.Kubeconfig(certificate: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"),
                "holds a certificate that cannot be read"
            },
            { Cluster.Kubeconfig(authority: WithInvalidExtension()), "holds a certificate or key that cannot be read" },
            { Cluster.Kubeconfig(key: Other.Client.Key), "has a key that does not belong to its certificate" },
            { Cluster.Kubeconfig(key: "nothing"), "has a key that does not belong to its certificate" },
            {
                Cluster.Kubeconfig(authority: string.Concat(Enumerable.Repeat(Cluster.Authority.Certificate, 11))),
                "must hold 1 to 10 certificates"
            },
            { new string('#', 300_000) + "\n" + Cluster.Kubeconfig(), "is too long" },
        };

    [Theory]
    [MemberData(nameof(Bad), DisableDiscoveryEnumeration = true)]
    public void Read_CertificateAndKeyDoNotMatch_AreRefused(string kubeconfig, string why) =>
        Assert.Equal(why, Assert.ThrowsAny<FormatException>(() => AdminKubeconfig.Read(kubeconfig)).Message);

    [Fact]
    public void Read_SeveralCas_KeepsAll()
    {
        var both = AdminKubeconfig.Read(
            Cluster.Kubeconfig(authority: "# the old one\n" + Other.Authority.Certificate + Cluster.Authority.Certificate)
        );

        Assert.Equal(Other.Authority.Certificate + Cluster.Authority.Certificate, both.Authority);
        Assert.False(both.HasCaOf(Cluster.Admin));
        Assert.True(
            both.HasCaOf(AdminKubeconfig.Read(Cluster.Kubeconfig(authority: Cluster.Authority.Certificate + Other.Authority.Certificate)))
        );
    }

    [Fact]
    public void ToString_HasNoKey() => Assert.Equal("AdminKubeconfig", $"{Cluster.Admin}");

    // Opening the certificate succeeds. Reading its basic constraints, which must be a sequence, fails.
    private static string WithInvalidExtension()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kubernetes", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509Extension("2.5.29.19", [5, 0], critical: true));
        using var certificate = request.CreateSelfSigned(Samples.Now, Samples.Now.AddYears(10));
        return certificate.ExportCertificatePem() + "\n";
    }
}
