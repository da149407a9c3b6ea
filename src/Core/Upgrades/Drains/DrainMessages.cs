namespace ClusterPanel.Core.Upgrades;

internal static class DrainMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DrainMessages));

    public static Message DeleteAlone => Texts.Get();

    public static Message RelaxBudget => Texts.Get();

    public static Message BudgetIsAwaited => Texts.Get();

    public static Message EmptyDirIsLost => Texts.Get();

    public static Message KeepOneBudget => Texts.Get();

    public static Message FixAdmission => Texts.Get();

    public static Message FixFinalizer => Texts.Get();

    public static Message UnaskedMayBlock => Texts.Get();

    public static Message ListPods => Texts.Get();

    public static Message PodsToEvict => Texts.Get();

    public static Message PodsHaveNotLeft => Texts.Get();

    public static Message DnsPodStays => Texts.Get();

    public static Message Unasked(int count) => Texts.Get([count]);

    public static Message OfPod(Message eviction, string pod) => Texts.Get([eviction, pod]);

    public static Message Refused(string pod, string answer) => Texts.Get([pod, answer]);

    public static Message NotReplaced(string pod, string answer) => Texts.Get([pod, answer]);

    public static Message SeveralBudgets(string pod, IEnumerable<string> budgets) => Texts.Get([pod, budgets]);

    public static Message Held(string pod, IEnumerable<string> finalizers) => Texts.Get([pod, finalizers]);

    public static Message Alone(string pod) => Texts.Get([pod]);

    public static Message Stays(Message why, string pod) => Texts.Get([why, pod]);

    public static Message Terminating(string pod) => Texts.Get([pod]);

    public static Message Overdue(string pod) => Texts.Get([pod]);

    public static Message Evicting(string pod) => Texts.Get([pod]);

    public static Message MorePods(int count) => Texts.Get([count]);

    public static Message NotChecked(Message why) => Texts.Get([why]);

    public static Message AndOthers(string first, int count) => Texts.Get([first, count]);

    public static Message EmptyDirsAreDeleted(Message holders, string annotation) => Texts.Get([holders, annotation]);

    public static Message EmptyDirsUnknown(Message why) => Texts.Get([why]);

    public static Message HasEmptyDir(string pod, string annotation, string risk) => Texts.Get([pod, annotation, risk]);

    public static Message ClaimsAreLost(Message claims) => Texts.Get([claims]);

    public static Message ClaimsUnknown(Message why) => Texts.Get([why]);

    public static Message AcceptLosses(Message losses, string names, string flags) => Texts.Get([losses, names, flags]);
}
