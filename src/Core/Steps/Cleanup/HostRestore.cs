using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Scripts that remove a cluster's changes from a host. They never flush whole rule sets. They delete only rules, interfaces, routes and
/// mounts that belong to the cluster by name or address and did not exist before.
/// </summary>
internal static class HostRestore
{
    // Chains of kube-proxy and kubelet (KUBE-), CNI plugins (CNI-), flannel, calico and kube-router.
    private const string Chains = "^(KUBE|CNI|FLANNEL|cali|KUBE-ROUTER)-";

    /// <summary>
    /// Undoes kubeadm's changes, removes every container of the cluster, and stops the container runtime if the panel has installed it.
    /// </summary>
    public static string Reset(ClusterSpec spec)
    {
        var runtime = ContainerRuntimes.Of(spec);
        return ShellScript.Text(
            "reset-host",
            ("MARK", runtime.Mark()),
            ("END_PODS", runtime.EndPods),
            ("STOP", ForInstalled(r => r.Stop)),
            ("CLUSTER_IMAGES", runtime.ClusterImages),
            ("REMOVE_IMAGE", runtime.RemoveImage),
            ("UNPIN", ImagePins.ExistIn(spec) ? ImagePins.UnpinAll : "")
        );
    }

    /// <summary>Undoes everything else. The order allows the script to run again after an interruption.</summary>
    public static string Undo(ClusterSpec spec) =>
        Undo(ContainerRuntimes.Of(spec), Functions(spec) + "\n" + ShellScript.Text("detach-function"));

    /// <summary>The same for a cluster without a spec, whose ranges the host knows.</summary>
    public static string UndoUnknownCluster(IContainerRuntime runtime)
    {
        // Reserved, so that no host has it. A guess could match routes of the owner. The load balancer removes its own route.
        const string NoAddress = "255.255.255.254";
        var ranges = ShellScript.Text("cluster-ranges", ("NO_ADDRESS", NoAddress));
        return Undo(runtime, ranges + "\n" + Functions("\"$pod_cidr\"", NoAddress, "\"$service_cidr\""));
    }

    private static string Undo(IContainerRuntime runtime, string functions) =>
        ShellScript.Text(
            "clean-host",
            ("FUNCTIONS", functions),
            ("OTHER_HOSTS", HostsFile.Original),
            ("TURN_GUARDS_ON", HostGuards.TurnOn),
            ("RUNTIME", runtime.Unit)
        );

    /// <summary>Prints the cluster's remains, one per line, or "clean".</summary>
    public static string Left(ClusterSpec spec) =>
        ShellScript.Text(
            "left-on-host",
            ("FUNCTIONS", Functions(spec)),
            ("MARK", ContainerRuntimes.Of(spec).Mark()),
            ("RUNTIME", ContainerRuntimes.Of(spec).Unit)
        );

    /// <summary>The maximum number of remains or differences that users see.</summary>
    public const int MostLines = 100;

    /// <summary>Parses the output of <see cref="Left"/>. Empty if the host is clean.</summary>
    public static IReadOnlyList<string> ParseLeft(CommandResult result) =>
        result.FirstLines(MostLines) is var lines && lines is ["clean"] ? [] : lines;

    /// <summary>Prints how the host's state differs from the record, in at most 60 lines and without the panel's own changes.</summary>
    public static string Differences { get; } = ShellScript.Text("host-differences", ("TREES", string.Join(' ', HostSnapshot.Trees)));

    /// <summary>Shell functions that list the objects on a host and decide which ones belong to the cluster.</summary>
    public static string Functions(ClusterSpec spec) =>
        ShellScript.Text("delete-functions") + "\n" + Functions(spec.PodSubnet, spec.VirtualIp, spec.ServiceSubnet);

    // After a change of the runtime, a host can have two that the panel has installed.
    private static string ForInstalled(Func<IContainerRuntime, string> script) =>
        string.Join('\n', ContainerRuntimes.All.Select(r => ShellScript.Text("if-installed", ("MARK", r.Mark()), ("SCRIPT", script(r)))));

    private static string Functions(string pods, string virtualIp, string services) =>
        ShellScript.Text(
            "cleaning-functions",
            ("TREES", string.Join(' ', HostSnapshot.Trees)),
            ("LINKED_TREES", string.Join(' ', HostSnapshot.LinkedTrees)),
            ("RUNTIME_TREES", ForInstalled(r => $"trees=\"$trees {string.Join(' ', r.Trees)}\"")),
            ("PODS", pods),
            ("VIP", virtualIp),
            ("CHAINS", Chains),
            ("SERVICES", services)
        );
}
