using System.Formats.Tar;
using ClusterPanel.Core;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Infrastructure.Packages;

internal static class PackageFileMessages
{
    private const int LongestPath = 1000;

    private static readonly MessageCatalog Texts = new(nameof(PackageFileMessages));

    public static Message AddOnIgnored(string ignored, int max, int longestMiB) => Texts.Get([ignored, max, longestMiB]);

    public static Message AddOnLacksImages(string name, IEnumerable<string> missing) => Texts.Get([name, missing]);

    public static Message AddOnNeedsRegistry(string name) => Texts.Get([name]);

    public static Message ZipArchive => Texts.Get();
    public static Message PlainTar => Texts.Get();
    public static Message WebPage => Texts.Get();
    public static Message NotGzip => Texts.Get();

    public static Message OtherCompression(string format, string unpack) => Texts.Get([format, unpack]);

    public static Message PackAgain => Texts.Get();

    public static Message AbsolutePath(Message archive, string name) => Texts.Get([archive, name, PackAgain]);

    public static Message NameNotPlain(Message archive, string name) => Texts.Get([archive, name, PackAgain]);

    public static Message ParentPath(Message archive, string name) => Texts.Get([archive, name, PackAgain]);

    public static Message LinkLeadsOutside(Message archive, string name, string target) => Texts.Get([archive, name, target]);

    public static Message UnpacksTooLarge(Message name, long unpacked, long packed) => Texts.Get([name, unpacked, packed]);

    public static Message GzipIncomplete(Message name) => Texts.Get([name]);

    public static Message DirectoryHidden(string hidden) => Texts.Get([hidden]);

    public static Message ImagesCompressed(string name) => Texts.Get([name]);

    public static Message TooManyImageFiles(string name, int maxEntries) => Texts.Get([name, maxEntries]);

    public static Message LayersTooLarge(string name, long unpacked) => Texts.Get([name, unpacked]);

    public static Message ImageListTooLong(string file, string archive) => Texts.Get([file, archive]);

    public static Message ImageListInvalid(string file, string archive) => Texts.Get([file, archive]);

    public static Message SaveAgain => Texts.Get();

    public static Message NoImages(string imageArchive) => Texts.Get([imageArchive]);

    public static Message ImagesOfOtherArchitecture(string architecture, Message others) => Texts.Get([architecture, others]);

    public static Message SomeImagesOfOtherArchitecture(Message others) => Texts.Get([others]);

    public static Message UnnamedImage => Texts.Get();
    public static Message ImageManifest => Texts.Get();

    public static Message ImageManifestInvalid(string file, string imageArchive, string name) => Texts.Get([file, imageArchive, name]);

    public static Message ForPlatforms(IEnumerable<string?> present) => Texts.Get([present]);

    public static Message ImageLacksPlatform(string name, string imageArchive, Message found, string platform) =>
        Texts.Get([name, imageArchive, found, platform, SaveAgain]);

    public static Message ImageConfiguration => Texts.Get();

    public static Message ImageIncomplete(bool isMissing, string archive, string file, Message what, Message image, string platform) =>
        Texts.Variant(isMissing ? "Missing" : "Cut", [archive, file, what, image, platform, SaveAgain]);

    public static Message MetadataInvalid => Texts.Get();

    public static Message VersionUnsupported(Message reason) => Texts.Get([reason]);

    public static Message NoPodNetwork => Texts.Get();

    public static Message NoKubeFolder(string? first) => Texts.Get([first]);

    public static Message ArchiveEmpty => Texts.Get();
    public static Message NoRuntime => Texts.Get();

    public static Message FilesMissing(IReadOnlyList<string> missing) => Texts.Variant(missing.Count == 1 ? "One" : "Several", [missing]);

    public static Message ImagesAreLink(string imageArchive) => Texts.Get([imageArchive]);

    public static Message ArchitecturesDiffer(string main, string? architecture, string other, string known) =>
        Texts.Get([main, architecture, other, known]);

    public static Message ArchitectureUnknown => Texts.Get();

    public static Message ProgramOfOtherArchitecture(string file, string architecture) => Texts.Get([file, architecture]);

    public static Message MetadataArchitectureDiffers(string stated, string architecture) => Texts.Get([stated, architecture]);

    public static Message NameArchitectureDiffers(string architecture) => Texts.Get([architecture]);

    public static Message ImagesOfOtherVersion(KubernetesVersion source, KubernetesVersion version, IEnumerable<string> missing) =>
        Texts.Get([source, version, missing]);

    public static Message ImagesMissing(string archive, IReadOnlyList<string> missing, KubernetesVersion version) =>
        Texts.Variant(missing.Count == 1 ? "One" : "Several", [archive, missing, version]);

    public static Message OtherEtcd(string found, KubernetesVersion version, string needed) => Texts.Get([found, version, needed]);

    public static Message KubeletFlagsRemoved(string file, IEnumerable<string> flags, KubernetesVersion version) =>
        Texts.Get([file, flags, version]);

    public static Message TooManyFiles(int maxEntries) => Texts.Get([maxEntries]);

    public static Message SpecialFile(string name, TarEntryType entryType) => Texts.Get([name, entryType]);

    public static Message InnerFileDamaged(string root, string file) => Texts.Get([root, file]);

    public static Message Unusable(string name, Message reason) => Texts.Get([name, reason]);

    public static Message CutOff(string name) => Texts.Get([name]);

    public static Message Damaged(string name) => Texts.Get([name]);

    public static Message Unreadable(string path, string reason) => Texts.Get([path, reason]);

    public static Message FileEmpty => Texts.Get();

    public static Message FileMissing(string path, Message hint) =>
        Texts.Get([path.Length > LongestPath ? InputText.Shown(path) : path, hint]);

    public static Message IsDirectory(string path) => Texts.Get([path]);

    public static Message FileForbidden(string path, Message hint) => Texts.Get([path, hint]);

    public static Message NoApiServerImage(string imageArchive) => Texts.Get([imageArchive]);

    public static Message FileName => Texts.Get();

    public static Message KubeletOfOtherVersion(KubernetesVersion version) => Texts.Get([version]);

    public static Message VersionsDiffer(Message source, KubernetesVersion? stated, KubernetesVersion found) =>
        Texts.Get([source, stated, found]);

    public static Message TooManyRuntimeFiles(string name, int maxEntries) => Texts.Get([name, maxEntries]);

    public static Message RuntimeArchiveEmpty(string name, Message daemons) => Texts.Get([name, daemons]);

    public static Message DiskTooSmall(long available, string folder, long needed) => Texts.Get([available, folder, needed]);

    public static Message FreeDisk(Message what) => Texts.Get([what]);

    public static Message AddressUndecryptable => Texts.Get();

    public static Message TooManyTransfers(int maxTransfers) => Texts.Get([maxTransfers]);

    public static Message FolderNotWritable(string folder) => Texts.Get([folder]);

    public static Message OffsetWrong(long length, string fileName, long offset) => Texts.Get([length, fileName, offset]);

    public static Message TransferRemoved => Texts.Get();

    public static Message TransferBusy(string fileName) => Texts.Get([fileName]);

    public static Message TooManyBytes(long max, string fileName) => Texts.Get([max, fileName]);

    public static Message NoData(double seconds) => Texts.Get([seconds]);

    public static Message WriteFailed(string fileName, string reason) => Texts.Get([fileName, reason]);

    public static Message ConnectionLost(string host, string reason) => Texts.Get([host, reason]);

    public static Message PartKept(Message reason) => Texts.Get([reason]);

    public static Message FileChanged(string host) => Texts.Get([host]);

    public static Message DownloadRefused(string host, int statusCode, string? reasonPhrase, string? address) =>
        Texts.Get([host, statusCode, reasonPhrase, address]);

    public static Message DownloadTooLarge(string host, long? size, long largestPackage) => Texts.Get([host, size, largestPackage]);

    public static Message PartReceived(long received, long total) => Texts.Get([received, total]);

    public static Message NoChecksum(double seconds) => Texts.Get([seconds]);

    public static Message Md5Wrong(string fileName, string actual, string md5) => Texts.Get([fileName, actual, md5]);

    public static Message InternalError => Texts.Get();

    public static Message DirectoryEmpty(string path, Message hint) => Texts.Get([path, hint]);

    public static Message DirectoryForbidden(string path, Message hint) => Texts.Get([path, hint]);

    public static Message Retrying(Message reason) => Texts.Get([reason]);

    public static Message Itself => Texts.Get();
    public static Message ImageLayer => Texts.Get();
    public static Message OnlyPlatformList => Texts.Get();

    public static Message FileInArchive(string file, string archive) => Texts.Get([file, archive]);

    public static Message PiecesNotWritten(string folder, string reason) => Texts.Get([folder, reason]);

    public static Message NotAsRegistered(string path) => Texts.Get([path]);

    public static Message ManifestHasHooks(string file, IEnumerable<string> hooks) => Texts.Get([file, hooks]);

    public static Message ManifestHasKey(string file) => Texts.Get([file]);

    public static Message NamesTooLong(Message archive, int mib) => Texts.Get([archive, mib]);

    public static Message ListsTooDeep(Message archive, int most) => Texts.Get([archive, most]);

    public static Message TooManyReferences(Message archive, int most) => Texts.Get([archive, most]);

    public static Message TooManyImages(Message archive, int most) => Texts.Get([archive, most]);

    public static Message ImagesTooLarge(long mib, int ratio, int gib) => Texts.Get([mib, ratio, gib]);
}
