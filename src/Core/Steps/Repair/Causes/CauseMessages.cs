namespace ClusterPanel.Core.Steps;

internal static class CauseMessages
{
    private static readonly MessageCatalog Texts = new(nameof(CauseMessages));

    public static Message DoesNotRun(string program) => Texts.Get([program]);

    public static Message Exits(string program, string words) => Texts.Get([program, words]);

    public static Message AddressGone(string address) => Texts.Get([address]);

    public static Message HostnameChanged(string name) => Texts.Get([name]);

    public static Message SwapOn => Texts.Get();

    public static Message CriDisabled => Texts.Get();

    public static Message CgroupDriverDiffers => Texts.Get();

    public static Message PluginsElsewhere => Texts.Get();

    public static Message ForwardingOff => Texts.Get();

    public static Message BridgesUnfiltered => Texts.Get();

    public static Message FileSetsIt(string file) => Texts.Get([file]);

    public static Message ForwardingDropped => Texts.Get();

    public static Message Condition(string message) => Texts.Get([message]);

    public static Message Edited(Message edit) => Texts.Get([edit]);

    public static Message OnNode(string name, Message what) => Texts.Get([name, what]);

    public static Message NoScheduler => Texts.Get();

    public static Message NoControllerManager => Texts.Get();

    public static Message PodNotAdmitted(string words) => Texts.Get([words]);

    public static Message ApiUnavailable(string name, string words) => Texts.Get([name, words]);

    public static Message DnsSilent(Message nodes) => Texts.Get([nodes]);

    public static Message ClockDiffers(string host, DateTimeOffset own, DateTimeOffset panel) => Texts.Get([host, own, panel]);

    public static Message AuthorityExpired(string host, string file, DateTimeOffset ended) => Texts.Get([host, file, ended]);

    public static Message Cause => Texts.Get();

    public static Message FirewallClosed(string name) => Texts.Get([name]);

    public static Message SandboxImageMissing(string image) => Texts.Get([image]);
}
