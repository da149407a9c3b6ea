namespace ClusterPanel.Core.Preflight;

/// <summary>Why each check matters.</summary>
internal static class ReasonMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ReasonMessages));

    public static Message Connection => Texts.Get();
    public static Message OperatingSystem => Texts.Get();
    public static Message Modules => Texts.Get();
    public static Message Architecture => Texts.Get();
    public static Message Cpu => Texts.Get();
    public static Message Memory => Texts.Get();
    public static Message Disk => Texts.Get();
    public static Message EtcdDisk => Texts.Get();
    public static Message Files => Texts.Get();
    public static Message HostName => Texts.Get();
    public static Message Address => Texts.Get();
    public static Message MachineId => Texts.Get();
    public static Message Names => Texts.Get();
    public static Message Dns => Texts.Get();
    public static Message Ranges => Texts.Get();
    public static Message Proxy => Texts.Get();
    public static Message PodTraffic => Texts.Get();
    public static Message Connections => Texts.Get();
    public static Message Mtu => Texts.Get();
    public static Message DefaultRoute => Texts.Get();
    public static Message Interfaces => Texts.Get();
    public static Message Cgroup => Texts.Get();
    public static Message Clock => Texts.Get();
    public static Message Ports => Texts.Get();
    public static Message Leftovers => Texts.Get();
    public static Message Runtime => Texts.Get();
    public static Message Swap => Texts.Get();
    public static Message Firewall => Texts.Get();
    public static Message SecurityModule => Texts.Get();
    public static Message Tools => Texts.Get();
    public static Message Forwarding => Texts.Get();
    public static Message KubeProxy => Texts.Get();
    public static Message LoadBalancer => Texts.Get();
}
