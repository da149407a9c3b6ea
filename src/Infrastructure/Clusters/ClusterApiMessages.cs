using System.Net;
using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Clusters;

internal static class ClusterApiMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ClusterApiMessages));

    public static Message ResponseTooLarge(int mebibytes) => Texts.Get([mebibytes]);

    public static Message NotInitialized(string cluster) => Texts.Get([cluster]);

    public static Message NoMasterResponds(string cluster, Message errors) => Texts.Get([cluster, errors]);

    public static Message EditsNotRead => Texts.Get();
    public static Message HostRemoved => Texts.Get();

    public static Message TimedOut(double seconds) => Texts.Get([seconds]);

    public static Message KubeconfigRejected => Texts.Get();

    public static Message RequestRefused(int code, HttpStatusCode status) => Texts.Get([code, status]);

    public static Message CertificateForeign => Texts.Get();
    public static Message ConnectionRefused => Texts.Get();
    public static Message ResponseNotJson => Texts.Get();
    public static Message KubeadmConfig => Texts.Get();

    public static Message ConfigurationTooLong(int maxLength) => Texts.Get([maxLength]);

    public static Message KeyMissing(object key) => Texts.Get([key]);

    public static Message NodeList => Texts.Get();
    public static Message ListItems => Texts.Get();
    public static Message NodeName => Texts.Get();
    public static Message KubeletVersion => Texts.Get();
    public static Message NodeAddress => Texts.Get();
    public static Message NodeRoles => Texts.Get();
    public static Message NodeLabels => Texts.Get();
    public static Message Query => Texts.Get();
    public static Message ResponseNeedsForwarding => Texts.Get();
    public static Message Response => Texts.Get();

    public static Message CurlFailed(string lastLine) => Texts.Get([lastLine]);

    public static Message NodeLabel => Texts.Get();
}
