namespace ClusterPanel.Core.Kubernetes;

/// <summary>
/// Labels and taints of a node in a text, such as <c>disk=ssd gpu=true:NoSchedule</c>. <see cref="NodeLabel"/> reads its words.
/// </summary>
public static class NodeLabels
{
    /// <summary>The most labels and taints that a text can have.</summary>
    public const int MaxCount = 50;

    /// <summary>The words of a text, which blanks, commas or line breaks separate.</summary>
    public static IReadOnlyList<string> Words(string? text) =>
        (text ?? "").Split([' ', ',', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Why nodes cannot have these labels and taints, or null if they can.</summary>
    public static Message? WhyInvalid(string? text)
    {
        var words = Words(text);
        if (words.Count > MaxCount)
        {
            return KubernetesMessages.TooManyLabels(MaxCount);
        }

        var labels = new Dictionary<string, NodeLabel>(StringComparer.Ordinal);
        foreach (var word in words)
        {
            if (NodeLabel.Parse(word) is not { } label)
            {
                return KubernetesMessages.LabelInvalid(word);
            }

            if (label.IsOfKubernetes)
            {
                return KubernetesMessages.LabelOfKubernetes(label);
            }

            if (!labels.TryAdd(label.Name, label))
            {
                return KubernetesMessages.LabelTwice(label);
            }
        }

        return null;
    }

    /// <summary>The roles in kubectl's list of nodes that a node has because of its labels.</summary>
    public static IEnumerable<string> Roles(string? text) =>
        Read(text).Where(l => l is { Effect: null, IsRemoved: false }).Select(l => NodeLabel.RoleOf(l.Key, l.Value)).OfType<string>();

    /// <summary>The labels and taints of a valid text.</summary>
    internal static IReadOnlyList<NodeLabel> Read(string? text) => [.. Words(text).Select(NodeLabel.Parse).OfType<NodeLabel>()];

    /// <summary>
    /// The labels and taints that users want a node to have, after a change. The removal of the masters' taint stays, because kubeadm sets
    /// the taint again when a master joins or registers.
    /// </summary>
    /// <param name="labels">Those before, or null.</param>
    /// <param name="change">A valid text.</param>
    /// <returns>The new text. Null if nothing is left.</returns>
    internal static string? Change(string? labels, string change)
    {
        var changed = Read(change);
        var text = string.Join(
            ' ',
            Read(labels).ExceptBy(changed.Select(c => c.Name), l => l.Name).Concat(changed).Where(l => !l.IsRemoved || l.IsOfMasters)
        );
        return text.Length == 0 ? null : text;
    }

    /// <summary>The change that leads from some words to others: new and different ones, and the removal of missing ones.</summary>
    /// <param name="before">The current labels and taints.</param>
    /// <param name="text">What a user has made of them. Words that are invalid are part of the change.</param>
    public static string Difference(IEnumerable<string> before, string? text)
    {
        var (old, words) = (before.ToList(), Words(text));
        var names = Read(text).Select(l => l.Name).ToHashSet(StringComparer.Ordinal);
        return string.Join(
            ' ',
            words
                .Except(old)
                .Concat(
                    old.Select(NodeLabel.Parse)
                        .OfType<NodeLabel>()
                        .Where(l => !names.Contains(l.Name))
                        .Select(l => (l with { IsRemoved = true }).ToString())
                )
        );
    }
}
