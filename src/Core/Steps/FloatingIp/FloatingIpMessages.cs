namespace ClusterPanel.Core.Steps;

internal static class FloatingIpMessages
{
    private static readonly MessageCatalog Texts = new(nameof(FloatingIpMessages));

    public static Message Invalid => Texts.Get();

    public static Message InClusterRange(string address, string range) => Texts.Get([address, range]);

    public static Message OtherSubnet(string address, string master, string device) => Texts.Get([address, master, device]);

    public static Message InUse(string address, string user) => Texts.Get([address, user]);

    public static Message RouterIdTaken(string master, int id, string file) => Texts.Get([master, id, file]);

    public static Message PodNetworkCouldTakeIt(string master, string device) => Texts.Get([master, device]);

    public static Message ProgramMissing => Texts.Get();

    public static Message OwnPodNetwork => Texts.Get();

    public static Message KubeconfigsEnd(string address) => Texts.Get([address]);

    public static Message Answer => Texts.Get();

    public static Message CheckTitle => Texts.Get();

    public static Message ReadUse(string address) => Texts.Get([address]);

    public static Message InstallTitle => Texts.Get();

    public static Message CheckUnit => Texts.Get();

    public static Message CheckProgram => Texts.Get();

    public static Message InstallProgram => Texts.Get();

    public static Message ProgramInput => Texts.Get();

    public static Message StartUnit(string address, IEnumerable<string> masters) => Texts.Get([address, masters]);

    public static Message AskApi => Texts.Get();

    public static Message ApiAtAddress => Texts.Get();

    public static Message NoResponse => Texts.Get();

    public static Message MoveTitle => Texts.Get();

    public static Message CheckHolder => Texts.Get();

    public static Message HandOver => Texts.Get();

    public static Message NobodyTookIt => Texts.Get();

    public static Message RemoveTitle => Texts.Get();

    public static Message RemoveUnit => Texts.Get();

    public static Message PeersDiffer => Texts.Get();

    public static Message NoHolder(string address) => Texts.Get([address]);

    public static Message Holders(string address, IEnumerable<string> masters) => Texts.Get([address, masters]);
}
