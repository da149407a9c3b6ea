namespace ClusterPanel.Core.ClusterFiles;

/// <summary>What is wrong with a cluster file.</summary>
internal static class ClusterFileMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ClusterFileMessages));

    public static Message At(int line, string field, Message problem) => Texts.Get([line, field, problem]);

    public static Message AtLine(int line, Message problem) => Texts.Get([line, problem]);

    public static Message NotOneDocument => Texts.Get();

    public static Message OtherFormat => Texts.Get();

    public static Message FieldMisspelled(string similar) => Texts.Get([similar]);

    public static Message FieldUnknown(IEnumerable<string> known) => Texts.Get([known]);

    public static Message FieldMissing => Texts.Get();

    public static Message SecretInFile => Texts.Get();

    public static Message NotMap => Texts.Get();

    public static Message NotList => Texts.Get();

    public static Message NotText => Texts.Get();

    public static Message NotNumber => Texts.Get();

    public static Message NotBoolean => Texts.Get();

    public static Message NotOneOf(IEnumerable<string> values) => Texts.Get([values]);

    public static Message NotLike(IEnumerable<string> examples) => Texts.Get([examples]);

    public static Message ItemEmpty => Texts.Get();

    public static Message TooManyHosts(int max) => Texts.Get([max]);

    public static Message HostTwice(string host) => Texts.Get([host]);

    public static Message HostAmbiguous(string address) => Texts.Get([address]);

    public static Message HostElsewhere(string host, string endpoint) => Texts.Get([host, endpoint]);

    public static Message HostInOtherCluster(string host, string cluster) => Texts.Get([host, cluster]);

    public static Message RangeWithAddress => Texts.Get();

    public static Message CredentialUnknown(string name) => Texts.Get([name]);

    public static Message CredentialNotNamed(string host) => Texts.Get([host]);

    public static Message BastionUnknown(string name) => Texts.Get([name]);

    public static Message SecretNotGiven(string name) => Texts.Get([name]);

    public static Message SecretNotNamed => Texts.Get();

    public static Message Immutable(string value) => Texts.Get([value]);

    public static Message ImmutableUnset => Texts.Get();

    public static Message RoleChanged(string host) => Texts.Get([host]);

    public static Message AddOnRemoved(string name) => Texts.Get([name]);

    public static Message CgroupsWithoutUpgrade => Texts.Get();

    public static Message PackageUnknown(string name) => Texts.Get([name]);

    public static Message PackageOfOtherVersion(string name, string version) => Texts.Get([name, version]);

    public static Message PackageNotBuildable(string version) => Texts.Get([version]);

    public static Message MastersMissing => Texts.Get();

    public static Message PoweredOffStays(string host) => Texts.Get([host]);

    public static Message PackageWithDockerMissing(string version) => Texts.Get([version]);
}
