namespace ClusterPanel.Core.Monitoring;

/// <summary>The texts about nodes that differ from their cluster's record.</summary>
internal static class InstalledMessages
{
    private static readonly MessageCatalog Texts = new(nameof(InstalledMessages));

    public static Message Differ(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message ImagesDiffer(IEnumerable<string> images) => Texts.Get([images]);

    public static Message StrayAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message FlagsDiffer => Texts.Get();

    public static Message SettingsMissed => Texts.Get();

    public static Message Read => Texts.Get();

    public static Message TakesImages(IEnumerable<string> images) => Texts.Get([images]);

    public static Message TakesAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message DropsAddress(Message ip, string address) => Texts.Get([ip, address]);

    public static Message TakesFlags => Texts.Get();

    public static Message CompletesSettings => Texts.Get();

    public static Message CannotComplete => Texts.Get();

    public static Message KubeletRewritten(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message RemovesImages(string node, IEnumerable<string> images) => Texts.Get([node, images]);

    public static Message TakesWorkloads => Texts.Get();

    public static Message TakesNodes(IEnumerable<string> nodes) => Texts.Get([nodes]);
}
