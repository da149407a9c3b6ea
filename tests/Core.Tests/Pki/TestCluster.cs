using System.Text;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Pki;

/// <summary>A CA, and kubeconfigs with certificates that it signed. All tests share two of them, because keys take a while.</summary>
internal sealed class TestCluster
{
    private TestCluster() => Client = Issue(CertificateUsage.Client);

    public static TestCluster One { get; } = new();

    public static TestCluster Other { get; } = new();

    public CertificateAndKey Authority { get; } = CertificateAuthority.Create("kubernetes", Samples.Now, 99, Samples.Keys);

    public CertificateAndKey Client { get; }

    public AdminKubeconfig Admin => AdminKubeconfig.Read(Kubeconfig());

    public CertificateAndKey Issue(CertificateUsage usage)
    {
        using var authority = CertificateAuthority.Open(Authority);
        return authority.Issue(new CertificateProfile("kubernetes-admin", "system:masters", usage, []), Samples.Now, 99, Samples.Keys);
    }

    /// <summary>A kubeconfig like kubeadm's, with other parts if they are given.</summary>
    public string Kubeconfig(string? authority = null, string? certificate = null, string? key = null, string more = "") =>
        $"""
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: {Base64(authority ?? Authority.Certificate)}
                server: https://apiserver.cluster.local:6443
              name: kubernetes
            contexts:
            - context:
                cluster: kubernetes
                user: kubernetes-admin
              name: kubernetes-admin@kubernetes
            current-context: kubernetes-admin@kubernetes
            kind: Config
            preferences: {"{}"}
            users:
            - name: kubernetes-admin
              user:
                client-certificate-data: {Base64(certificate ?? Client.Certificate)}
                client-key-data: {Base64(key ?? Client.Key)}
            {more}
            """;

    private static string Base64(string text) => Convert.ToBase64String(Encoding.ASCII.GetBytes(text));
}
