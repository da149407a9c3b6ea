using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>An add-on that kubeadm installs: kube-proxy or CoreDNS.</summary>
/// <param name="Name">The name of its phase, workload, container and ConfigMap.</param>
/// <param name="Workload">The kind of its workload, in lowercase.</param>
/// <param name="Label">The label <c>k8s-app</c> of its pods.</param>
/// <param name="Field">Its field in the ClusterConfiguration.</param>
/// <param name="OtherKinds">The kinds of its other objects that an upgrade replaces.</param>
internal sealed record KubeadmAddOn(string Name, string Workload, string Label, string Field, IReadOnlyList<string> OtherKinds)
{
    public static KubeadmAddOn KubeProxy { get; } =
        new("kube-proxy", "daemonset", "kube-proxy", "proxy", ["configmap", "serviceaccount", "role", "rolebinding", "clusterrolebinding"]);

    public static KubeadmAddOn CoreDns { get; } =
        new("coredns", "deployment", "kube-dns", "dns", ["service", "serviceaccount", "clusterrole", "clusterrolebinding"]);

    /// <summary>CoreDNS comes last, because it reaches the API server through a Service.</summary>
    public static IReadOnlyList<KubeadmAddOn> All { get; } = [KubeProxy, CoreDns];

    /// <summary>The beginning of its targets.</summary>
    public string Prefix => Name.Replace("-", "", StringComparison.Ordinal);

    /// <summary>The names of its objects in patches.</summary>
    public IEnumerable<string> Targets => OtherKinds.Prepend(Workload).Select(kind => Prefix + kind);

    /// <summary>The argument with which kubeadm skips those that a cluster does not have, or an empty text.</summary>
    public static string SkipArgument(ClusterSettings settings) =>
        All.All(a => a.IsIn(settings))
            ? ""
            : " --skip-phases=" + string.Join(',', All.Where(a => !a.IsIn(settings)).Select(a => "addon/" + a.Name));

    public bool IsIn(ClusterSettings settings) => !(this == KubeProxy ? settings.WithoutKubeProxy : settings.WithoutCoreDns);
}
