using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>A pod that has to leave a node. Its name begins with its namespace and a slash.</summary>
internal sealed record DrainedPod(string Name, string Uid, PodState State, IReadOnlyList<string> Finalizers, IReadOnlyList<string> Labels)
{
    /// <summary>True if its eviction deletes data of the cluster's owner.</summary>
    public bool HasData { get; private init; }

    public bool IsDeleted => State is PodState.Terminating or PodState.Overdue;

    /// <summary>Pods in other namespaces can have the same label, such as the DNS of a virtual cluster.</summary>
    public bool IsDns => Name.StartsWith("kube-system/", StringComparison.Ordinal) && Labels.Contains("k8s-app:kube-dns");

    /// <summary>Parses the output of <c>drained-pods.sh</c>.</summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    public static IReadOnlyList<DrainedPod> Parse(string output)
    {
        var withData = EmptyDirs.Parse(output).ToHashSet();
        return
        [
            .. DrainText
                .Lines(output, "pod", 5)
                .Select(f => new DrainedPod(
                    DrainText.Shown(f[0]),
                    DrainText.Shown(f[1]),
                    HostAnswer.Word<PodState>(f[2]),
                    DrainText.Shown(f[3]).Split(' ', StringSplitOptions.RemoveEmptyEntries),
                    PodLabels.Of(f[4])
                )
                {
                    HasData = withData.Contains(f[0]),
                }),
        ];
    }

    /// <summary>Why it is still there.</summary>
    /// <param name="refusal">Why its last eviction has failed, or null.</param>
    /// <param name="budgets">The cluster's budgets.</param>
    public Message Explain(string? refusal, ILookup<string, DisruptionBudget> budgets) =>
        State switch
        {
            PodState.Terminating or PodState.Overdue when Finalizers.Count > 0 => DrainMessages.Held(Name, Finalizers),
            PodState.Terminating => DrainMessages.Terminating(Name),
            PodState.Overdue => DrainMessages.Overdue(Name),
            _ when refusal is null => DrainMessages.Evicting(Name),
            _ => DisruptionBudget.Behind(refusal, Name, Labels, budgets) switch
            {
                [] => DrainMessages.Refused(Name, refusal),
                [var one] => DrainMessages.Stays(NodeStepMessages.BudgetBlocksEviction(one.Name, one.Healthy, one.Required), Name),
                var several => DrainMessages.SeveralBudgets(Name, several.Select(b => b.Name)),
            },
        };
}
