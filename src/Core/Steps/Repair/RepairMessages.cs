namespace ClusterPanel.Core.Steps;

internal static class RepairMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RepairMessages));

    public static Message KeepNodeNameTitle => Texts.Get();

    public static Message CheckNodeName => Texts.Get();

    public static Message PinNodeName(string name) => Texts.Get([name]);

    public static Message RepairContainerdTitle => Texts.Get();

    public static Message CheckContainerd => Texts.Get();

    public static Message AdaptContainerd => Texts.Get();

    public static Message ContainerdFileReplaced(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message FstabEdited(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message AcceptPodPacketsTitle => Texts.Get();

    public static Message AcceptPodPackets(string pods) => Texts.Get([pods]);

    public static Message SetEtcdDataAsideTitle => Texts.Get();

    public static Message MoveEtcdDataTo(string path) => Texts.Get([path]);

    public static Message AwaitRepairTitle => Texts.Get();

    public static Message FindExits => Texts.Get();

    public static Message Watching => Texts.Get();

    public static Message Recovery(string node) => Texts.Get([node]);

    public static Message NextStep => Texts.Get();

    public static Message OnlyMaster => Texts.Get();

    public static Message WithoutQuorum(Message why) => Texts.Get([why]);

    public static Message ChooseAddress(IEnumerable<string> addresses) => Texts.Get([addresses]);

    public static Message NewAddress(string node, string old, string address) => Texts.Get([node, old, address]);

    public static Message NotDrained(string node) => Texts.Get([node]);

    public static Message Rebuild(string node, string cluster) => Texts.Get([node, cluster]);

    public static Message RestartWithNewCertificatesTitle => Texts.Get();

    public static Message StopStaticPods => Texts.Get();

    public static Message AwaitControlPlaneTitle => Texts.Get();

    public static Message AllAtOnce => Texts.Get();

    public static Message StillBroken => Texts.Get();

    public static Message AddressInvalid => Texts.Get();

    public static Message CheckRoomForEtcdTitle => Texts.Get();

    public static Message MeasureEtcdData(string path) => Texts.Get([path]);

    public static Message NoRoomForEtcd(string path, long neededMiB, long freeMiB) => Texts.Get([path, neededMiB, freeMiB]);

    public static Message FreePodAddressesTitle => Texts.Get();

    public static Message FreePodAddresses => Texts.Get();

    public static Message VerifyKubeletPortTitle => Texts.Get();

    public static Message KubeletResponse(string node) => Texts.Get([node]);

    public static Message NeedsRebuild(string node, Message why) => Texts.Get([node, why]);

    public static Message SetKubeletStateAsideTitle => Texts.Get();

    public static Message MoveKubeletState => Texts.Get();

    public static Message KubeletStateSetAside(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NextIsRevert => Texts.Get();

    public static Message JudgeRemedyTitle => Texts.Get();

    public static Message EndOfFindings => Texts.Get();
}
