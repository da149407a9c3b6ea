using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>What the panel says about a cluster that another tool has made.</summary>
internal static class AdoptionMessages
{
    private static readonly MessageCatalog Texts = new(nameof(AdoptionMessages));

    public static Message BackupsBegin => Texts.Get();

    public static Message Backups => Texts.Get();

    public static Message CertificateEnding(NodeCertificate certificate, DateTimeOffset now) =>
        Texts.Variant(certificate.Ends < now ? "Past" : "Soon", [certificate.HostName, certificate.File, certificate.Ends]);

    public static Message RestoresOnlyInPlace(string cluster, IReadOnlyList<string> changed) =>
        Texts.Get([cluster]) + (changed.Count == 0 ? "" : " " + Texts.Variant("Changed", [changed]));

    public static Message NodeAnswer => Texts.Get();

    public static Message ReadNode => Texts.Get();

    public static Message ReadKubeconfig => Texts.Get();

    public static Message NoNode(string host) => Texts.Get([host]);

    public static Message NoMaster => Texts.Get();

    public static Message OtherCluster(IEnumerable<string> hosts, string master) => Texts.Get([hosts, master]);

    public static Message InPanel(string host, string cluster) => Texts.Get([host, cluster]);

    public static Message HostNotReady(string host) => Texts.Get([host]);

    public static Message ManagedByPanel(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message EtcdNotStacked(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message RuntimeUnknown(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message KubeconfigUnusable(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message Lacks(IEnumerable<string> nodes, string what) => Texts.Get([nodes, what]);

    public static Message OtherPath(IEnumerable<string> nodes, string path) => Texts.Get([nodes, path]);

    public static Message AddressNotIPv4(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NodeNameInvalid(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message MastersMissing(IEnumerable<string> addresses) => Texts.Get([addresses]);

    public static Message VersionUnusable(string tag, int oldest) => Texts.Get([tag, oldest]);

    public static Message VersionsDiffer(IEnumerable<string> versions) => Texts.Get([versions]);

    public static Message RuntimesDiffer => Texts.Get();

    public static Message NetworksNotIPv4(IEnumerable<string> networks) => Texts.Get([networks]);

    public static Message EndpointUnusable => Texts.Get();

    public static Message DomainUnusable(string node) => Texts.Get([node]);

    public static Message Maker => Texts.Get();

    public static Message Runtime => Texts.Get();

    public static Message Endpoint => Texts.Get();

    public static Message LoadBalancing => Texts.Get();

    public static Message PodNetwork => Texts.Get();

    public static Message Certificates => Texts.Get();

    public static Message NotFound => Texts.Get();

    public static Message EtcdExternal => Texts.Get();

    public static Message EtcdStacked(IEnumerable<string> versions) => Texts.Get([versions]);

    public static Message NoBalancing => Texts.Get();

    public static Message BalancedElsewhere => Texts.Get();

    public static Message CertificatesEnd(DateTimeOffset first, DateTimeOffset authority) => Texts.Get([first, authority]);

    public static Message EndWithAuthority(string file, DateTimeOffset end) => Texts.Get([file, end]);

    public static Message ApiDown => Texts.Get();

    public static Message KubeletStopped(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NodesLeftOut(IEnumerable<string> addresses) => Texts.Get([addresses]);

    public static Message NoSpareMaster => Texts.Get();

    public static Message Unsupported(int minor, DateOnly end) => Texts.Get([minor, end]);

    public static Message PackagesNotHeld(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message RenewalTimer(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message DockerEnds(int minor) => Texts.Get([minor]);

    public static Message Removed(int minor, IEnumerable<string> names) => Texts.Get([minor, names]);

    public static Message PanelDataInTheWay(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NameOfMaster(string name, string address) => Texts.Get([name, address]);
}
