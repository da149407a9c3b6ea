namespace ClusterPanel.Core.Upgrades;

/// <summary>The data in emptyDir volumes, which a drain deletes only with its owner's consent.</summary>
public static class EmptyDirs
{
    /// <summary>The name by which users accept the loss. Pods move and get other names, so it covers all drains of a deployment.</summary>
    public const string RiskName = "empty-dir";

    /// <summary>With the value <c>true</c>, this annotation lets a pod lose its data. <c>pods-function.sh</c> has it too.</summary>
    public const string SafeToEvict = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    // Not all of kube-system, where owners install programs too. Static pods and DaemonSets are never drained.
    private static readonly (string Namespace, string Label)[] OfCluster =
    [
        ("kube-system", "k8s-app:kube-dns"),
        ("kube-system", "k8s-app:metrics-server"),
        ("kube-system", "k8s-app:calico-kube-controllers"),
        ("kube-system", "k8s-app:calico-typha"),
        ("local-path-storage", "app:local-path-provisioner"),
    ];

    /// <summary>False for a pod of Kubernetes, or of a pod network or add-on that the panel offers.</summary>
    /// <param name="podNamespace">The pod's namespace.</param>
    /// <param name="labels">The pod's labels, each as <c>KEY:VALUE</c>.</param>
    public static bool AreOwners(string? podNamespace, IEnumerable<string> labels) =>
        !labels.Any(label => OfCluster.Contains((podNamespace ?? "", label)));

    /// <summary>The owner's pods among the lines <c>empty-dir NAMESPACE/NAME|LABELS</c>.</summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    internal static IReadOnlyList<string> Parse(string output) =>
        [
            .. DrainText
                .Lines(output, "empty-dir", 2)
                .Where(f => AreOwners(f[0].Split('/')[0], PodLabels.Of(f[1])))
                .Select(f => DrainText.Shown(f[0])),
        ];

    /// <param name="holders">The pods or workloads that have such data.</param>
    internal static Risk RiskOf(IReadOnlyList<string> holders) =>
        new(RiskName, DrainMessages.EmptyDirsAreDeleted(DrainText.Some(holders), SafeToEvict));
}
