namespace ClusterPanel.Core.Upgrades;

/// <summary>The texts of an update of the pod network.</summary>
internal static class NetworkUpdateMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NetworkUpdateMessages));

    public static Message FieldInvalid(string field) => Texts.Get([field]);

    public static Message ManifestInvalid(string file, string package, Message why) => Texts.Get([file, package, why]);

    public static Message NoManifest(string package) => Texts.Get([package]);

    public static Message NotOurs(string cluster) => Texts.Get([cluster]);

    public static Message NoSingleDaemonSet => Texts.Get();

    public static Message OtherNetwork(string daemonSet) => Texts.Get([daemonSet]);

    public static Message OtherEncapsulation(string setting, string now, string then) => Texts.Get([setting, now, then]);

    public static Message NodesNotReady(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message UpToDate(string package) => Texts.Get([package]);

    public static Message ReadObjects => Texts.Get();

    public static Message Objects => Texts.Get();

    public static Message Overwrites(string field, string of) => Texts.Get([field, of]);

    public static Message OldManifestMissing => Texts.Get();

    public static Message Downgrades(string running, string offered) => Texts.Get([running, offered]);

    public static Message CrdsChange(int count) => Texts.Get([count]);

    public static Message ApplyTitle => Texts.Get();

    public static Message Apply => Texts.Get();

    public static Message Crds => Texts.Get();

    public static Message ReplaceTitle => Texts.Get();

    public static Message CheckPod => Texts.Get();

    public static Message DeletePod => Texts.Get();

    public static Message ListDns => Texts.Get();

    public static Message TryTraffic => Texts.Get();

    public static Message Addresses => Texts.Get();

    public static Message NewPod => Texts.Get();

    public static Message SeeLogs => Texts.Get();

    public static Message FailedBefore(string node, Message why) => Texts.Get([node, why]);

    public static Message FinishTitle => Texts.Get();

    public static Message Roll => Texts.Get();

    public static Message CheckRollout => Texts.Get();

    public static Message AllPods => Texts.Get();

    public static Message Settle => Texts.Get();

    public static Message GoBackTitle => Texts.Get();

    public static Message CheckMark => Texts.Get();

    public static Message GoBack => Texts.Get();

    public static Message WentBack => Texts.Get();

    public static Message TryTitle => Texts.Get();

    public static Message NoPodBefore(string node) => Texts.Get([node]);

    public static Message NoTrafficBefore(string node) => Texts.Get([node]);

    public static Message ReadProcessor => Texts.Get();

    public static Message ProcessorTooOld(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message ReadAdminPolicies => Texts.Get();

    public static Message AdminPoliciesEnd(IEnumerable<string> policies) => Texts.Get([policies]);
}
