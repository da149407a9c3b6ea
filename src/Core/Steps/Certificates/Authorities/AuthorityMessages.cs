namespace ClusterPanel.Core.Steps;

internal static class AuthorityMessages
{
    private static readonly MessageCatalog Texts = new(nameof(AuthorityMessages));

    public static Message Duties(DateTimeOffset oldEnd, DateTimeOffset now) =>
        oldEnd < now ? Texts.Variant("Now") : Texts.Variant("Before", [oldEnd.ToUniversalTime()]);

    public static Message ExtendTitle => Texts.Get();

    public static Message ReadKeys => Texts.Get();

    public static Message CopyTitle => Texts.Get();

    public static Message ReadCertificates => Texts.Get();

    public static Message ReadCopies => Texts.Get();

    public static Message ReplaceCopies => Texts.Get();

    public static Message Pairs => Texts.Get();

    public static Message Copies => Texts.Get();

    public static Message CopiesAreCurrent => Texts.Get();

    public static Message OldCopyStays => Texts.Get();

    public static Message PublishTitle => Texts.Get();

    public static Message ReadClusterInfo => Texts.Get();

    public static Message ReplaceInClusterInfo => Texts.Get();

    public static Message ReadCopiesForPods => Texts.Get();

    public static Message CopiesForPods => Texts.Get();

    public static Message ControllerManagerPublishes => Texts.Get();

    public static Message RestartPodsTitle => Texts.Get();

    public static Message RestartPods => Texts.Get();

    public static Message ConfirmTitle => Texts.Get();

    public static Message Extended(DateTimeOffset end) => Texts.Get([end]);

    public static Message PlanTitle(string cluster) => Texts.Get([cluster]);

    public static Message OnlyForAll => Texts.Get();

    public static Message MasterUnread(Message why) => Texts.Get([why]);

    public static Message MastersDiffer(string file) => Texts.Get([file]);

    public static Message WorkersUnread(IEnumerable<string> workers) => Texts.Get([workers]);

    public static Message WithoutQuorum => Texts.Get();

    public static Message Missed(string node, string file, DateTimeOffset end) => Texts.Get([node, file, end]);

    public static Message AwaitPodsTitle => Texts.Get();

    public static Message ReadUnreadyPods => Texts.Get();

    public static Message ReadyPods => Texts.Get();

    public static Message KubeletProbes => Texts.Get();

    public static Message PodIsNotReady(string pod) => Texts.Get([pod]);
}
