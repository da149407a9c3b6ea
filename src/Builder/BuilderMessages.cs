using ClusterPanel.Core;

namespace ClusterPanel.Builder;

internal static class BuilderMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BuilderMessages));

    public static Message NoProgramArchive(string source) => Texts.Get([source]);

    public static Message PackageFileExists(string path) => Texts.Get([path]);

    public static Message ChecksumMissing(Uri address, string file) => Texts.Get([address, file]);

    public static Message ImageLacksArchitecture(string server, string image, string architecture) =>
        Texts.Get([server, image, architecture]);

    public static Message ImageManifestInvalid(string server, string image) => Texts.Get([server, image]);

    public static Message VersionNotDescribed(Uri address, string name) => Texts.Get([address, name]);

    public static Message TagsUnreadable(Uri address, Message advice) => Texts.Get([address, advice]);

    public static Message TagsNotFound(Uri address, Message advice) => Texts.Get([address, advice]);

    public static Message GiveTags(string version, string choices) => Texts.Get([version, choices]);

    public static Message ManifestInvalid(string source, Message reason) => Texts.Get([source, reason]);

    public static Message ArchitectureUnknown(string name) => Texts.Get([name]);

    public static Message VersionInvalid(string text, int oldestMinor) => Texts.Get([text, oldestMinor]);

    public static Message IncludedFileInvalid(string path) => Texts.Get([path]);

    public static Message PodNetworkUnknown(string network) => Texts.Get([network]);

    public static Message AddOnUnknown(string addOn) => Texts.Get([addOn]);

    public static Message AddOnNameInvalid(string name) => Texts.Get([name]);

    public static Message ImageNameInvalid(string name) => Texts.Get([name]);

    public static Message PartChosenTwice(string one, string source, string otherSource) => Texts.Get([one, source, otherSource]);

    public static Message Line(long line) => Texts.Get([line]);

    public static Message Part(int index) => Texts.Get([index]);

    public static Message PartListInvalid(Message where) => Texts.Get([where]);

    public static Message ManifestTooDeep(int deepest, long line) => Texts.Get([deepest, line]);

    public static Message ManifestEmpty => Texts.Get();

    public static Message ManifestNotYaml(long? line) => Texts.Get([line]);

    public static Message PartVersionInvalid(string choice, string runc, IEnumerable<string> keys) => Texts.Get([choice, runc, keys]);

    public static Message NoSupportedVersion(string server) => Texts.Get([server]);

    public static Message TagsAndManifests => Texts.Get();
    public static Message KubernetesImages => Texts.Get();
    public static Message CalicoImages => Texts.Get();
    public static Message FlannelImages => Texts.Get();
    public static Message DockerHubImages => Texts.Get();

    public static Message SampleMissing(Uri address) => Texts.Get([address]);

    public static Message VersionList => Texts.Get();

    public static Message AddressLocal(string host, int port) => Texts.Get([host, port]);

    public static Message CertificateInvalid => Texts.Get();

    public static Message ChecksumWrong(string name, string address, string? actual, string sha256) =>
        Texts.Get([name, address, actual, sha256]);

    public static Message WebPageSent(string address, string name) => Texts.Get([address, name]);

    public static Message DownloadGivenUp(Message reason) => Texts.Get([reason]);

    public static Message DownloadRetried(Message reason, double seconds) => Texts.Get([reason, seconds]);

    public static Message DownloadTooLarge(string server, long limit, string name) => Texts.Get([server, limit, name]);

    public static Message DownloadStalled(string server, string name) => Texts.Get([server, name]);

    public static Message RangeRefused(string server, string name) => Texts.Get([server, name]);

    public static Message TooManyRequests(string server) => Texts.Get([server]);

    public static Message ServerFailed(string server, string name, int code) => Texts.Get([server, name, code]);

    public static Message FileNotFound(string name, Uri address) => Texts.Get([name, address]);

    public static Message DownloadRefused(string server, string name, int code) => Texts.Get([server, name, code]);

    public static Message DownloadRefusedBecause(string server, string name, int code, string reason) =>
        Texts.Get([server, name, code, reason]);

    public static Message LoginsInvalid => Texts.Get();
    public static Message MirrorInvalid => Texts.Get();

    public static Message RealmInsecure(string authority) => Texts.Get([authority]);

    public static Message TokenInvalid(string authority) => Texts.Get([authority]);

    public static Message TooManyRedirects(string host, int maxRedirects) => Texts.Get([host, maxRedirects]);

    public static Message RedirectInsecure(string host) => Texts.Get([host]);

    public static Message CertificateUntrusted(string host, string reason) => Texts.Get([host, reason]);

    public static Message ServerUnreachable(string host, string reason) => Texts.Get([host, reason]);

    public static Message ServerSilent(string host, double seconds) => Texts.Get([host, seconds]);

    public static Message PatchTooOld(string version) => Texts.Get([version]);

    public static Message PatchesUnchecked(IEnumerable<string> parts) => Texts.Get([parts]);

    public static Message OwnFileMissing(string path) => Texts.Get([path]);

    public static Message NotABuiltPackage(string path) => Texts.Get([path]);

    public static Message DefaultLeftOut(string name, Message why) => Texts.Get([name, why]);

    public static Message NoImages(string manifest) => Texts.Get([manifest]);

    public static Message AlwaysPulled(IEnumerable<string> images) => Texts.Get([images]);

    public static Message PulledByDigest(IEnumerable<string> images) => Texts.Get([images]);

    public static Message OfKubernetes(IEnumerable<string> images) => Texts.Get([images]);
}
