namespace ClusterPanel.Core.Steps;

internal static class TrialMessages
{
    private static readonly MessageCatalog Texts = new(nameof(TrialMessages));

    public static Message Try => Texts.Get();

    public static Message TryInput => Texts.Get();

    public static Message FindPolicy => Texts.Get();

    public static Message DoesNotStart(string node, string words) => Texts.Get([node, words]);

    public static Message DoesNotResolve(string node, string server) => Texts.Get([node, server]);

    public static Message NameNotTested(string policy) => Texts.Get([policy]);

    public static Message PolicyCanExplain(string policy) => Texts.Get([policy]);

    public static Message NoDns => Texts.Get();

    public static Message NoNetwork => Texts.Get();

    public static Message Simulator => Texts.Get();

    public static Message NodeIsFull(string node) => Texts.Get([node]);

    public static Message PodRefused => Texts.Get();

    public static Message NoStaticPods(string node) => Texts.Get([node]);

    public static Message HostLacks(string node, string what) => Texts.Get([node, what]);

    public static Message NoPod => Texts.Get();

    public static Message NoServer => Texts.Get();

    public static Message NoOtherPod => Texts.Get();

    public static Message NoService => Texts.Get();

    public static Message StartTitle => Texts.Get();

    public static Message ReadMachine => Texts.Get();

    public static Message Start(int minutes) => Texts.Get([minutes]);

    public static Message StartInput => Texts.Get();

    public static Message EndTitle => Texts.Get();

    public static Message End => Texts.Get();

    public static Message NameTitle => Texts.Get();

    public static Message TransferTitle => Texts.Get();

    public static Message Transfer => Texts.Get();

    public static Message ReadPodAddress => Texts.Get();

    public static Message FetchInput => Texts.Get();

    public static Message LargePacketsLost(string node, string other) => Texts.Get([node, other]);

    public static Message PodsCut(string node, string other) => Texts.Get([node, other]);

    public static Message CreateRouteTitle => Texts.Get();

    public static Message CreateRoute(string name) => Texts.Get([name]);

    public static Message DeleteRouteTitle => Texts.Get();

    public static Message ServiceTitle => Texts.Get();

    public static Message GatewayTitle => Texts.Get();

    public static Message ReadServiceAddress => Texts.Get();

    public static Message ServiceUnanswered(string node, string address) => Texts.Get([node, address]);

    public static Message RouteUnanswered(string node, string address) => Texts.Get([node, address]);

    public static Message JudgeTitle => Texts.Get();

    public static Message TestsFailed(int count, string node, Message why) => Texts.Get([count, node, why]);

    public static Message LastTestFailed(Message summary) => Texts.Get([summary]);

    public static Message Column(string test) => Texts.Variant(test);

    public static Message RepairCreatesJoinObjects => Texts.Get();

    public static Message SchedulingTitle => Texts.Get();

    public static Message Schedule => Texts.Get();

    public static Message JobRefused(string words) => Texts.Get([words]);

    public static Message NoNodeFits(string words) => Texts.Get([words]);

    public static Message PlacedPodWaits(string node) => Texts.Get([node]);

    public static Message PodNotScheduled => Texts.Get();

    public static Message PodNotCreated => Texts.Get();
}
