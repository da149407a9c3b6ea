using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The texts about nodes that differ from their cluster's record.</summary>
internal static class InstalledMessages
{
    // A node can name thousands of images.
    private const int MaxImages = 20;

    private static readonly MessageCatalog Texts = new(nameof(InstalledMessages));

    public static Message OthersLoseAccess => Texts.Get();

    public static Message OtherNodesCutOff(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message NoFirewallIsOpen => Texts.Get();

    public static Message FirewallsOpen(IEnumerable<string> nodes, int count) => Texts.Get([nodes, count]);

    public static Message FirewallMembersDiffer => Texts.Get();

    public static Message AdminRevoked => Texts.Get();

    public static Message Differ(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message ImagesDiffer(IEnumerable<string> images) => Texts.Get([images]);

    public static Message StrayAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message FlagsDiffer => Texts.Get();

    public static Message PullSettingDiffers(PullSetting setting) => Texts.Get([NameOf(setting)]);

    public static Message SettingsMissed => Texts.Get();

    public static Message Read => Texts.Get();

    public static Message TakesImages(IEnumerable<string> images) => Texts.Get([images]);

    public static Message TakesAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message DropsAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message TakesFlags => Texts.Get();

    public static Message CompletesSettings => Texts.Get();

    public static Message CannotComplete => Texts.Get();

    public static Message KubeletRewritten(IEnumerable<string> nodes, string copy) => Texts.Get([nodes, copy]);

    public static Message RemovesImages(string node, IEnumerable<string> images) => Texts.Get([node, images.Take(MaxImages)]);

    public static Message RemovesAddress(string node, Message ip, string address) => Texts.Get([node, ip, address]);

    public static Message RestoresFlags(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message AddressDisputed(Message ip, string address) => Texts.Get([ip, address]);

    public static Message ImagesDisputed(IEnumerable<string> images) => Texts.Get([images.Take(MaxImages)]);

    public static Message FlagsDisputed => Texts.Get();

    public static Message TakesPullSetting(PullSetting setting) => Texts.Get([NameOf(setting)]);

    public static Message LeavesPullSetting(PullSetting setting, IEnumerable<string> nodes) => Texts.Get([NameOf(setting), nodes]);

    public static Message OverwritesPullSetting(PullSetting setting, IEnumerable<string> nodes) => Texts.Get([NameOf(setting), nodes]);

    public static Message UndoesPullSetting(PullSetting setting) => Texts.Get([NameOf(setting)]);

    public static Message OfRegistries => Texts.Get();

    public static Message OfProxy => Texts.Get();

    public static Message TakesWorkloads => Texts.Get();

    public static Message TakesNodes(IEnumerable<string> nodes) => Texts.Get([nodes]);

    private static Message NameOf(PullSetting setting) => setting == PullSetting.Registries ? OfRegistries : OfProxy;
}
