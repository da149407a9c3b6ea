using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The scripts of a diagnosis. They change nothing. <see cref="DiagnosisParser"/> reads their output.</summary>
internal static class DiagnosisScripts
{
    public const int MaxLines = 200;
    public const int MaxEvents = 100;
    public const int MaxPods = 1000;

    /// <summary>The namespaces of Kubernetes itself, of Flannel and of Calico.</summary>
    public static readonly string[] SystemNamespaces = ["kube-system", "kube-flannel", "calico-system", "tigera-operator"];

    private static readonly string[] WorkerUnits = [Path.GetFileNameWithoutExtension(ApiLoadBalancer.Unit)];
    private static readonly string[] StaticPods = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
    private static readonly (string, object) Kubectl = ("KUBECTL", KubeadmText.Kubectl);

    public static string Warnings => ShellScript.Text("list-warnings", Kubectl, ("COUNT", MaxEvents));

    public static string SystemPods => Pods(string.Join(' ', SystemNamespaces.Select(n => $"--namespace={n}")), "");

    public static string PodsOf(ClusterMember node) => Pods("--all-namespaces", $"spec.nodeName={node.NodeName}");

    public static string Pod(string space, string name) => Pods(ShellText.Quote($"--namespace={space}"), $"metadata.name={name}");

    public static string Conditions(ClusterMember node) => KubeadmText.NodeScript("list-conditions", node);

    public static string Usage(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("node-usage", ("UNITS", string.Join(' ', Units(spec, node))));

    private static IReadOnlyList<string> Units(ClusterSpec spec, ClusterMember node) =>
        [
            "kubelet",
            ContainerRuntimes.Of(spec).Unit,
            .. spec.HasLoadBalancer(node) ? WorkerUnits : [],
            .. SharedIp.All.Where(ip => ip.IsSharedBy(spec, node)).Select(ip => Path.GetFileNameWithoutExtension(ip.Unit)),
        ];

    public static IReadOnlyList<string> Logs(ClusterSpec spec, ClusterMember node) =>
        [.. Units(spec, node), .. node.Role == NodeRole.ControlPlane ? StaticPods : []];

    public static string NodeLog(ClusterMember node, string name) =>
        StaticPods.Contains(name)
            ? ShellScript.Text("static-pod-log", ("NAME", name), ("NODE", ShellText.Quote(node.NodeName)), ("LINES", MaxLines))
            : ShellScript.Text("unit-journal", ("NAME", name), ("LINES", MaxLines));

    // Until a crashed container runs again, its log is still the current one.
    public static string PodLog(string space, string name, ContainerState container) =>
        ShellScript.Text(
            "system-pod-log",
            Kubectl,
            ("NAMESPACE", ShellText.Quote(space)),
            ("POD", ShellText.Quote(name)),
            ("CONTAINER", ShellText.Quote(container.Name)),
            ("PREVIOUS", container is { Running: true, ExitCode: not null } ? "true" : "false"),
            ("LINES", MaxLines)
        );

    private static string Pods(string scopes, string selector) =>
        ShellScript.Text("list-pods", Kubectl, ("SCOPES", scopes), ("SELECTOR", ShellText.Quote(selector)), ("COUNT", MaxPods));
}
