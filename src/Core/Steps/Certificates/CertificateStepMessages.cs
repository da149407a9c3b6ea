using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

internal static class CertificateStepMessages
{
    private const string CompareAuthorities =
        "Compare /etc/kubernetes/pki/ca.crt on the masters. If the cluster's CA was replaced on purpose, "
        + "an administrator must discard the panel's copy of the old one (DELETE /api/v1/clusters/ID/kubeconfig) and renew admin.conf";

    public const string MasterFilesAreUnusable = "The master's files cannot be used";

    public static string AdminKubeconfigIsInvalid(string problem) =>
        $"/etc/kubernetes/admin.conf {problem}. Restore it from another master, or renew it";

    public const string AdminKubeconfigHasOtherAuthority =
        $"/etc/kubernetes/admin.conf has a different CA than the cluster. {CompareAuthorities}";

    public static string AuthorityIsUnusable(string authority) =>
        $"/etc/kubernetes/pki/{authority}.crt or its key is missing, unreadable or does not match. Restore them from another master";

    public const string ServiceAccountKeysAreUnusable =
        "/etc/kubernetes/pki/sa.pub or sa.key is missing, unreadable or does not match. Restore them from another master";

    public const string MasterHasOtherAuthority = $"/etc/kubernetes/pki/ca.crt is not the cluster's CA. {CompareAuthorities}";

    public static string AuthorityIsInvalid(string problem) => $"/etc/kubernetes/pki/ca.crt {problem}. Restore it from another master";

    public const string CheckKubeletCertificate = "Check whether kubelet serves a certificate of the cluster's CA for this node's address";

    public const string ReadAuthorityForKubelet = "Read the cluster's CA, to sign this kubelet's certificate";

    public const string ReadKubeletValidity = "Read how long kubelet's certificates are valid";

    public const string WriteKubeletCertificates = "Write kubelet's certificates and keys, readable only by root, and restart kubelet";

    public const string KubeletCertificatesAsArchive = "the certificates and their keys, as an archive";

    public const string KubeletCertificateIsValid = "kubelet serves a certificate of the cluster's CA.";

    public const string Authority = "The CA";

    public const string ForeignCertificate = "its certificate is not the cluster's";

    public const string KubeletResponds = "kubelet to respond";

    public const string KubeletServesNewCertificate = "kubelet to serve its new certificate";

    public const string KubeletIsStarting = "kubelet is starting";

    public const string ReadMasterCertificates = "Read the CAs and the current certificates, to sign new ones";

    public const string BackUpFiles =
        $"Back up the files to {HostDirectories.Root}/certificates, readable only by root; the three latest backups are kept";

    public static string Renew(RenewableCertificate certificate) =>
        $"Renew {(certificate.IsKubeconfig ? "" : "the certificate ")}{certificate.Name}";

    public const string KubeconfigAsArchive = "the kubeconfig, as an archive";

    public const string CertificateAsArchive = "the certificate and its key, as an archive";

    public static string Restart(string component) => $"Restart {component}";

    public const string ReadServedCertificate =
        "Read the certificate that a port serves, with openssl (only if the host's SSH server forbids forwarding)";

    public const string PortAndServerName = "the port and the server name";

    public static string CertificateIsNotOnMaster(RenewableCertificate certificate) => $"{certificate.Name} is not on this master.";

    public static string PortServesAgain(int port, string component) => $"port {port} to serve {component} again";

    public static string PortServesNewCertificate(int port, string certificate) =>
        $"port {port} to serve the new certificate {certificate}";

    public const string ComponentIsStarting = "the component is starting";

    public static string PortIsUnresponsive(int port) => $"nothing responds on port {port}";

    public static string PortServesOldCertificate(int port, DateTime expires) =>
        $"port {port} still serves the old certificate, which expires on {expires:yyyy-MM-dd}";

    public const string CheckApiServerNames = "Check whether kubeadm's ConfigMap has exactly these names";

    public static string WriteApiServerNames(IReadOnlyList<string> names, IReadOnlyList<string> removed) =>
        $"Write the API server names to kubeadm's ConfigMap: {string.Join(", ", names)}"
        + (removed.Count > 0 ? $"; remove {string.Join(", ", removed)}" : "");
}
