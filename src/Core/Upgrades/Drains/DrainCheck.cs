using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Asks the API server what would stop drains: by dry runs of evictions, and of the pods that replace the evicted ones.</summary>
internal static class DrainCheck
{
    /// <summary>Begins the names of the risks that exist without a drain, too.</summary>
    public const string NewPod = "new-pod:";

    private const int ShownItems = 100;
    private const int MaxOfAKind = 1000;

    public static readonly ReadCommand Read = new("pods");

    /// <summary>The command, for a master.</summary>
    /// <param name="drained">The nodes that are drained.</param>
    /// <param name="minor">The cluster's minor version.</param>
    /// <param name="isUpgrade">True to also ask for the pods that kubeadm replaces.</param>
    public static PlannedCommand Plan(IEnumerable<ClusterMember> drained, int minor, bool isUpgrade) =>
        Read.Plan(
            UpgradesMessages.ReadImmovablePods,
            ShellScript.Text(
                "immovable-pods",
                ("KUBECTL", KubeadmText.Kubectl),
                DrainText.Policy(minor),
                ("NODES", string.Join(' ', drained.Select(m => m.NodeName))),
                ("UPGRADE", isUpgrade ? 1 : 0)
            ),
            minutes: 3
        );

    /// <summary>The name by which users accept that a drain deletes a pod without a controller.</summary>
    public static string RiskOfAlone(string pod) => $"pod:{pod}";

    /// <summary>Judges the command's output.</summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    public static Finding Of(string output)
    {
        var found = Obstacles(output).DistinctBy(o => o.Risk ?? o.What.English).OrderBy(o => o.Risk is null).ToList();
        List<Risk> risks = [.. found.Where(o => o.Risk is not null).Select(o => new Risk(o.Risk!, o.What))];
        return found.Count == 0
            ? UpgradeChecks.Pods.Found(UpgradesMessages.None)
            : UpgradeChecks
                .Pods.Found(UpgradesMessages.ImmovablePods(found.Count))
                .FailsOrWarns(risks.Count > 0, Message.Join(" ", found.Select(o => o.Fix).Distinct()))
                .Affects(found.Take(ShownItems).Select(o => o.What)) with
            {
                Risks = risks,
            };
    }

    private static IEnumerable<Obstacle> Obstacles(string output)
    {
        var budgets = DisruptionBudget.Parse(output);
        var unasked = Named("unasked").Distinct().Count();
        var loss = EmptyDirs.Parse(output) is [_, ..] pods ? EmptyDirs.RiskOf(pods) : null;
        return
        [
            .. Named("alone").Select(pod => new Obstacle(UpgradesMessages.PodAlone(pod), DrainMessages.DeleteAlone, RiskOfAlone(pod))),
            .. Refusals("evict").Select(r => ExplainEviction(r, budgets)),
            // Scripts of earlier plans ask for no eviction, and print "budget NAME ALLOWED DESIRED EXPECTED".
            .. Named("budget")
                .Select(l => l.Split(' '))
                .Where(IsStrict)
                .Select(w => new Obstacle(UpgradesMessages.BudgetStrict(w[0]), DrainMessages.RelaxBudget, $"budget:{w[0]}")),
            .. Refusals("create_again")
                .Select(r => new Obstacle(DrainMessages.NotReplaced(r.Pod, r.Answer), DrainMessages.FixAdmission, NewPod + r.Owner)),
            .. Named("held")
                .Select(l => l.Split(' '))
                .Select(w => new Obstacle(DrainMessages.Held(w[0], w[1..]), DrainMessages.FixFinalizer)),
            .. unasked == 0 ? [] : new[] { new Obstacle(DrainMessages.Unasked(unasked), DrainMessages.UnaskedMayBlock) },
            .. loss is null ? [] : new[] { new Obstacle(loss.What, DrainMessages.EmptyDirIsLost, loss.Name) },
        ];

        IEnumerable<string> Named(string kind) => DrainText.Lines(output, kind, 1).Take(MaxOfAKind).Select(f => DrainText.Shown(f[0]));

        IEnumerable<Refusal> Refusals(string kind) =>
            DrainText
                .Lines(output, kind, 4)
                .Take(MaxOfAKind)
                .Select(f => new Refusal(DrainText.Shown(f[0]), DrainText.Shown(f[1]), f[2], DrainText.Shown(f[3])));
    }

    private static bool IsStrict(string[] budget) =>
        budget is [_, "0", var desired, var expected]
        && int.TryParse(desired, out var needed)
        && int.TryParse(expected, out var pods)
        && pods > 0
        && needed >= pods;

    // Pods get other names when they move, so risks have those of budgets and controllers.
    private static Obstacle ExplainEviction(Refusal refusal, ILookup<string, DisruptionBudget> budgets) =>
        DisruptionBudget.Behind(refusal.Answer, refusal.Pod, PodLabels.Of(refusal.Labels), budgets) switch
        {
            [] => new(DrainMessages.Refused(refusal.Pod, refusal.Answer), DrainMessages.FixAdmission, $"eviction:{refusal.Owner}"),
            [{ IsStrict: true } one] => new(
                DrainMessages.OfPod(UpgradesMessages.BudgetStrict(one.Name), refusal.Pod),
                DrainMessages.RelaxBudget,
                $"budget:{one.Name}"
            ),
            [var one] => new(UpgradesMessages.BudgetBusy(one.Name), DrainMessages.BudgetIsAwaited),
            var several => new(
                DrainMessages.SeveralBudgets(refusal.Pod, several.Select(b => b.Name)),
                DrainMessages.KeepOneBudget,
                $"budgets:{refusal.Owner}"
            ),
        };

    private sealed record Refusal(string Pod, string Owner, string Labels, string Answer);

    // Without the name of a risk, it is only a warning.
    private sealed record Obstacle(Message What, Message Fix, string? Risk = null);
}
