using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

internal static class CertificateStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(CertificateStepMessages));

    private static Message CompareAuthorities => Texts.Get();
    public static Message MasterFilesAreUnusable => Texts.Get();

    public static Message AdminKubeconfigIsInvalid(Message problem) => Texts.Get([problem]);

    public static Message AdminKubeconfigHasOtherAuthority => Texts.Get([CompareAuthorities]);

    public static Message AuthorityIsUnusable(string authority) => Texts.Get([authority]);

    public static Message ServiceAccountKeysAreUnusable => Texts.Get();
    public static Message MasterHasOtherAuthority => Texts.Get([CompareAuthorities]);

    public static Message AuthorityIsInvalid(Message problem) => Texts.Get([problem]);

    public static Message CheckKubeletCertificate => Texts.Get();
    public static Message ReadAuthorityForKubelet => Texts.Get();
    public static Message ReadKubeletValidity => Texts.Get();
    public static Message WriteKubeletCertificates => Texts.Get();
    public static Message KubeletCertificatesAsArchive => Texts.Get();
    public static Message KubeletCertificateIsValid => Texts.Get();
    public static Message Authority => Texts.Get();
    public static Message ForeignCertificate => Texts.Get();
    public static Message KubeletResponds => Texts.Get();
    public static Message KubeletServesNewCertificate => Texts.Get();
    public static Message KubeletIsStarting => Texts.Get();
    public static Message ReadMasterCertificates => Texts.Get();
    public static Message BackUpFiles => Texts.Get([HostDirectories.Root]);

    public static Message Renew(RenewableCertificate certificate) =>
        Texts.Get([certificate.IsKubeconfig ? "" : Texts.Variant("Certificate"), certificate.Name]);

    public static Message KubeconfigAsArchive => Texts.Get();
    public static Message CertificateAsArchive => Texts.Get();

    public static Message Restart(string component) => Texts.Get([component]);

    public static Message ReadServedCertificate => Texts.Get();
    public static Message PortAndServerName => Texts.Get();

    public static Message CertificateIsNotOnMaster(RenewableCertificate certificate) => Texts.Get([certificate.Name]);

    public static Message PortServesAgain(int port, string component) => Texts.Get([port, component]);

    public static Message PortServesNewCertificate(int port, string certificate) => Texts.Get([port, certificate]);

    public static Message ComponentIsStarting => Texts.Get();

    public static Message PortIsUnresponsive(int port) => Texts.Get([port]);

    public static Message PortServesOldCertificate(int port, DateTime expires) => Texts.Get([port, expires]);

    public static Message CheckApiServerNames => Texts.Get();

    public static Message WriteApiServerNames(IReadOnlyList<string> names, IReadOnlyList<string> removed) =>
        Texts.Get([names, removed.Count > 0 ? Texts.Variant("Remove", [removed]) : ""]);

    public static Message IssueKubeletCertificatesTitle => Texts.Get();
    public static Message KeepCertificateValidityTitle => Texts.Get();
    public static Message RenewMasterCertificatesTitle => Texts.Get();
    public static Message UpdateApiServerNamesTitle => Texts.Get();

    public static Message PassOnAdminKubeconfigTitle => Texts.Get();

    public static Message PassOnAdminKubeconfig => Texts.Get();
}
