namespace ClusterPanel.Core.Steps;

internal static class FloatingIpMessages
{
    private static readonly MessageCatalog Texts = new(nameof(FloatingIpMessages));

    public static Message OfApi => Texts.Get();

    public static Message OfGateway => Texts.Get();

    public static Message Invalid(Message what) => Texts.Get([what]);

    public static Message InClusterRange(string address, string range) => Texts.Get([address, range]);

    public static Message SameAddress => Texts.Get();

    public static Message NoGateway => Texts.Get();

    public static Message NoNodeForGateway => Texts.Get();

    public static Message OtherSubnet(string address, string node, string device) => Texts.Get([address, node, device]);

    public static Message InUse(string address, string user) => Texts.Get([address, user]);

    public static Message RouterIdTaken(string node, int id, string file) => Texts.Get([node, id, file]);

    public static Message PodNetworkCouldTakeIt(string node, string device) => Texts.Get([node, device]);

    public static Message ProgramMissing(string machine) => Texts.Get([machine]);

    public static Message OwnPodNetwork => Texts.Get();

    public static Message KubeconfigsEnd(string address) => Texts.Get([address]);

    public static Message ClientsEnd(string address) => Texts.Get([address]);

    public static Message Answer => Texts.Get();

    public static Message CheckTitle(Message what) => Texts.Get([what]);

    public static Message ReadUse(string address) => Texts.Get([address]);

    public static Message InstallTitle(Message what) => Texts.Get([what]);

    public static Message CheckUnit(string unit) => Texts.Get([unit]);

    public static Message CheckProgram => Texts.Get();

    public static Message InstallProgram => Texts.Get();

    public static Message ProgramInput => Texts.Get();

    public static Message StartUnit(string address, IEnumerable<string> nodes) => Texts.Get([address, nodes]);

    public static Message AskApi => Texts.Get();

    public static Message AskGateway => Texts.Get();

    public static Message ResponseAtAddress => Texts.Get();

    public static Message NoResponse => Texts.Get();

    public static Message MoveTitle(Message what) => Texts.Get([what]);

    public static Message CheckHolder => Texts.Get();

    public static Message HandOver => Texts.Get();

    public static Message NobodyTookIt => Texts.Get();

    public static Message RemoveTitle(Message what) => Texts.Get([what]);

    public static Message RemoveUnit(string unit) => Texts.Get([unit]);

    public static Message PeersDiffer(Message what) => Texts.Get([what]);

    public static Message NoHolder(string address) => Texts.Get([address]);

    public static Message Holders(string address, IEnumerable<string> masters) => Texts.Get([address, masters]);

    public static Message NoGatewayHolder(string address, IEnumerable<string> nodes) => Texts.Get([address, nodes]);

    public static Message GatewayHolders(string address, IEnumerable<string> nodes) => Texts.Get([address, nodes]);

    public static Message NotTaken(string other, string address, string node) => Texts.Get([other, address, node]);

    public static Message RestoredWithout(string address, string other, Message what) => Texts.Get([address, other, what]);

    public static Message StrangerAnswers(Message what, string address, string other) => Texts.Get([what, address, other]);

    public static Message SwitchedOffOnReturn(Message hosts) => Texts.Get([hosts]);

    public static Message OfferedOnReturn(Message hosts) => Texts.Get([hosts]);

    public static Message OtherPanelsHosts(Message hosts) => Texts.Get([hosts]);

    public static Message SwitchOffPlan(Message hosts, string cluster) => Texts.Get([hosts, cluster]);

    public static Message SwitchOffTitle => Texts.Get();

    public static Message CheckUnitsOff => Texts.Get();

    public static Message SwitchOffUnits => Texts.Get();
}
