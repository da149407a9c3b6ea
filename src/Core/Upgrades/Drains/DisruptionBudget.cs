namespace ClusterPanel.Core.Upgrades;

/// <summary>A PodDisruptionBudget. When the API server refuses an eviction, kubectl does not say for which.</summary>
internal sealed record DisruptionBudget(string Name, long Healthy, long Required, long Expected, string Selector)
{
    // Each refused pod is compared with each budget of its namespace.
    private const int MaxInANamespace = 500;

    private readonly Lazy<Predicate<IReadOnlyList<string>>> _selects = new(() => PodLabels.Selector(Selector));

    /// <summary>True if it allows no eviction even when all its pods are healthy.</summary>
    public bool IsStrict => Required >= Expected;

    /// <summary>Parses the output of <c>disruption-budgets.sh</c>, by namespace.</summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    public static ILookup<string, DisruptionBudget> Parse(string output) =>
        DrainText
            .Lines(output, "selects", 5)
            .Select(f => new DisruptionBudget(
                DrainText.Shown(f[0]),
                DrainText.Count(f[1]),
                DrainText.Count(f[2]),
                DrainText.Count(f[3]),
                f[4]
            ))
            .DistinctBy(b => b.Name)
            .ToLookup(b => b.Name.Split('/')[0]);

    /// <summary>The budgets because of which the API server has refused to evict a pod. Empty if it had another reason.</summary>
    public static IReadOnlyList<DisruptionBudget> Behind(
        string refusal,
        string pod,
        IReadOnlyList<string> labels,
        ILookup<string, DisruptionBudget> all
    ) =>
        refusal.Contains("the pod's disruption budget", StringComparison.Ordinal)
        || refusal.Contains("more than one PodDisruptionBudget", StringComparison.Ordinal)
            ? [.. all[pod.Split('/')[0]].Take(MaxInANamespace).Where(b => b._selects.Value(labels)).Take(10)]
            : [];
}
