using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Kubernetes;

/// <summary>A label or a taint of a node, or the removal of one.</summary>
/// <param name="Key">The key, with its prefix if it has one.</param>
/// <param name="Value">The value. Often empty.</param>
/// <param name="Effect">The effect of a taint. Null for a label.</param>
/// <param name="IsRemoved">True to remove it.</param>
/// <remarks>
/// Syntax: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set, and the help of
/// <c>kubectl taint</c>.
/// </remarks>
public sealed partial record NodeLabel(string Key, string Value, string? Effect, bool IsRemoved)
{
    private const string RolePrefix = "node-role.kubernetes.io/",
        ControlPlane = RolePrefix + "control-plane",
        Master = RolePrefix + "master";

    // Longer than the longest word with a prefix, a name, a value and an effect.
    private const int MaxLength = 512;

    // kubelet, kubeadm and the controllers of the cluster need them, and would set most of them again.
    private static readonly string[] KubernetesLabels =
    [
        "kubernetes.io/arch",
        "kubernetes.io/hostname",
        "kubernetes.io/os",
        ControlPlane,
        Master,
    ];

    private static readonly string[] KubernetesTaints =
    [
        "node.cloudprovider.kubernetes.io/shutdown",
        "node.cloudprovider.kubernetes.io/uninitialized",
        "node.kubernetes.io/disk-pressure",
        "node.kubernetes.io/memory-pressure",
        "node.kubernetes.io/network-unavailable",
        "node.kubernetes.io/not-ready",
        "node.kubernetes.io/pid-pressure",
        "node.kubernetes.io/unreachable",
        "node.kubernetes.io/unschedulable",
    ];

    /// <summary>What identifies it on a node: a node has one value for each label, and one for each taint with the same effect.</summary>
    public string Name => Effect is null ? Key : $"{Key}:{Effect}";

    /// <summary>True if Kubernetes itself sets it, so that users cannot change it.</summary>
    public bool IsOfKubernetes =>
        Effect is null
            ? KubernetesLabels.Contains(Key) || Key.StartsWith("beta.kubernetes.io/", StringComparison.Ordinal)
            : KubernetesTaints.Contains(Key);

    /// <summary>True for the taint that keeps pods away from masters.</summary>
    public bool IsOfMasters => Effect is not null && Key is ControlPlane or Master;

    /// <summary>
    /// Reads a word as <c>kubectl label</c> and <c>kubectl taint</c> do: <c>disk=ssd</c> and <c>disk-</c>, <c>gpu=true:NoSchedule</c> and
    /// <c>gpu:NoSchedule-</c>. Returns null for other text.
    /// </summary>
    public static NodeLabel? Parse(string word)
    {
        var match = word.Length <= MaxLength ? Pattern().Match(word) : Match.Empty;
        var (value, effect) = (match.Groups["value"], match.Groups["effect"]);
        var isRemoved = match.Groups["removed"].Success;

        // A new label needs a value, which can be empty, and the removal of a label has none.
        return match.Success && (effect.Success || value.Success != isRemoved)
            ? new(match.Groups["key"].Value, isRemoved ? "" : value.Value, effect.Success ? effect.Value : null, isRemoved)
            : null;
    }

    /// <summary>The role that this label gives its node in kubectl's list of nodes. Null for others.</summary>
    public static string? RoleOf(string key, string value) =>
        key.StartsWith(RolePrefix, StringComparison.Ordinal) && key.Length > RolePrefix.Length ? key[RolePrefix.Length..]
        : key == "kubernetes.io/role" && value.Length > 0 ? value
        : null;

    /// <summary>The word that <see cref="Parse"/> reads.</summary>
    public override string ToString() =>
        IsRemoved ? $"{Name}-"
        : Effect is null ? $"{Key}={Value}"
        : Value.Length == 0 ? Name
        : $"{Key}={Value}:{Effect}";

    [GeneratedRegex(
        @"^(?<key>(?:[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)"
            + @"(?:=(?<value>(?:[A-Za-z0-9](?:[A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?))?"
            + @"(?::(?<effect>NoSchedule|PreferNoSchedule|NoExecute))?(?<removed>-)?\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Pattern();
}
