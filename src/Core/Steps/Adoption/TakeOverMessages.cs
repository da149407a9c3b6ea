namespace ClusterPanel.Core.Steps;

/// <summary>What the panel says when it takes over an adopted cluster.</summary>
internal static class TakeOverMessages
{
    private static readonly MessageCatalog Texts = new(nameof(TakeOverMessages));

    public static Message Title(string cluster) => Texts.Get([cluster]);

    public static Message RecordTitle => Texts.Get();

    public static Message Record => Texts.Get();

    public static Message HoldTitle => Texts.Get();

    public static Message CheckHold => Texts.Get();

    public static Message Hold => Texts.Get();

    public static Message StopLvscareTitle => Texts.Get();

    public static Message CheckLvscare => Texts.Get();

    public static Message StopLvscare => Texts.Get();

    public static Message KubeletTitle => Texts.Get();

    public static Message CheckKubelet => Texts.Get();

    public static Message Kubelet(string endpoint) => Texts.Get([endpoint]);

    public static Message EndpointTitle => Texts.Get();

    public static Message CheckEndpoint => Texts.Get();

    public static Message Endpoint(string endpoint) => Texts.Get([endpoint]);

    public static Message CheckProxy => Texts.Get();

    public static Message ProxyReady => Texts.Get();

    public static Message ProxyRestarts => Texts.Get();

    public static Message StoreValues => Texts.Get();

    public static Message CopyImagesTitle => Texts.Get();

    public static Message ReadNeededImages => Texts.Get();

    public static Message ListImages => Texts.Get();

    public static Message Images => Texts.Get();

    public static Message ExportImages => Texts.Get();

    public static Message ImageNames => Texts.Get();

    public static Message ReadArchiveSize => Texts.Get();

    public static Message ReadArchive => Texts.Get();

    public static Message WriteArchive => Texts.Get();

    public static Message PartOfArchive => Texts.Get();

    public static Message ImportArchive => Texts.Get();

    public static Message RemoveArchive => Texts.Get();

    public static Message ImagesCopied(string master, IEnumerable<string> images) => Texts.Get([master, images]);

    public static Message NotAdopted(string cluster) => Texts.Get([cluster]);

    public static Message NodesNotReady(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NodesWithoutHost(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message ProgramsMissing(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message PodCidrMissing => Texts.Get();

    public static Message VirtualIpOfLvscare(string address) => Texts.Get([address]);

    public static Message KubeletsDiffer(IEnumerable<string> nodes, string version) => Texts.Get([nodes, version]);

    public static Message BalancerStays(string endpoint, string own) => Texts.Get([endpoint, own]);

    public static Message UpdateOwnBalancer(string endpoint) => Texts.Get([endpoint]);

    public static Message CopyOwnBalancer(IEnumerable<string> programs) => Texts.Get([programs]);

    public static Message EndpointLeaves(string endpoint) => Texts.Get([endpoint]);

    public static Message AwaitProxyTitle => Texts.Get();

    public static Message NamePointsTo(string endpoint, string master) => Texts.Get([endpoint, master]);

    public static Message NamedMasterLeaves(string endpoint, string master) => Texts.Get([endpoint, master]);

    public static Message PodCidrKnown(string range) => Texts.Get([range]);

    public static Message PodCidrOnlyInFlag(string range) => Texts.Get([range]);
}
