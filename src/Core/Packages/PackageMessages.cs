using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Packages;

internal static class PackageMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PackageMessages));

    public static Message PathInvalid => Texts.Get();
    public static Message PackageMissing => Texts.Get();

    // The rest of a sentence that begins with the package or its file.
    public static Message VersionNotSupported(KubernetesVersion version) => Texts.Get([version]);

    public static Message PackageNotSupported(KubernetesVersion version) => Texts.Get([VersionNotSupported(version)]);

    public static Message FileChanged(string path) => Texts.Get([path]);

    public static Message FileMissing(string path) => Texts.Get([path]);

    public static Message AddressInvalid => Texts.Get();
    public static Message HostAddressSecret => Texts.Get();
    public static Message ChecksumInvalid => Texts.Get();
    public static Message FileNameInvalid => Texts.Get();
    public static Message SizeInvalid => Texts.Get();
    public static Message UploadNotAccepted => Texts.Get();
    public static Message UploadMissing => Texts.Get();

    public static Message UploadIncomplete(IncomingPackage package) => Texts.Get([package.Received, package.Size, package.FileName]);

    public static Message ChecksumDiffers(string fileName, string received, string expected) => Texts.Get([fileName, received, expected]);

    public static Message TransferCanceled => Texts.Get();

    // Parts of the audit log's entries.
    public static Message AuditedPackage(string fileName) => Texts.Get([fileName]);

    public static Message AuditedDownload(string fileName, string address) => Texts.Get([fileName, address]);

    public static Message AuditedTransfer(string fileName) => Texts.Get([fileName]);

    public static Message PackageRegistered(OfflinePackage package) => Texts.Get([package.Path, package.Sha256]);

    public static Message PackageReceived(IncomingPackage package, string path, string sha256)
    {
        var source = package.Address is { } address ? Texts.Variant("Fetched", [address]) : Texts.Variant("Uploaded");
        return Texts.Get([source, path, sha256]);
    }

    public static Message SentOverSsh => Texts.Get();

    public static Message NoDefaultAddOn(string name) => Texts.Get([name, AddOn.Defaults]);

    public static Message AddOnChosenAndLeftOut(string name) => Texts.Get([name]);
}
