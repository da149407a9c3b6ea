namespace ClusterPanel.Core.Steps;

/// <summary>The texts of a change from Docker to containerd.</summary>
internal static class RuntimeChangeMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RuntimeChangeMessages));

    public static Message Title(string cluster) => Texts.Get([cluster]);

    public static Message AddContainerdTitle => Texts.Get();

    public static Message AddContainerd => Texts.Get();

    public static Message CopyImagesTitle => Texts.Get();

    public static Message CompareImages => Texts.Get();

    public static Message CopyImages => Texts.Get();

    public static Message SwitchTitle => Texts.Get();

    public static Message Switch => Texts.Get();

    public static Message ReadNodeRuntime => Texts.Get();

    public static Message NodeReady => Texts.Get();

    public static Message RollBack => Texts.Get();

    public static Message RolledBack => Texts.Get();

    public static Message RemoveDockerLogins => Texts.Get();

    public static Message ReadDocker => Texts.Get();

    public static Message HasContainerd(string cluster) => Texts.Get([cluster]);

    public static Message NoPackage(string version, int next) => Texts.Get([version, next]);

    public static Message NodeUnreadable(string node, Message why) => Texts.Get([node, why]);

    public static Message OwnContainerd(string node, string version, Message usable) => Texts.Get([node, version, usable]);

    public static Message RisksOpen(Message risks) => Texts.Get([risks]);

    public static Message MountsDocker(string container, IEnumerable<string> pods) => Texts.Get([container, pods]);

    public static Message SettingLost(string setting, IEnumerable<string> nodes) => Texts.Get([setting, nodes]);

    public static Message ProxyLost(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message RegistryLost(string registry) => Texts.Get([registry]);

    public static Message RegistryOfSomeNodes(string host, IEnumerable<string> nodes) => Texts.Get([host, nodes]);

    public static Message DiskTooSmall(string node, long neededMiB, long roomMiB) => Texts.Get([node, neededMiB, roomMiB]);

    public static Message AllPodsRestart => Texts.Get();

    public static Message UpgradeNext(string version) => Texts.Get([version]);

    public static Message LogsDiffer => Texts.Get();
}
