using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Installs the package's binaries in <c>/usr/bin</c>, its CNI plugins that the host lacks, and kubelet's unit, which is enabled but not
/// started, because kubeadm starts it. The unit is the panel's own. The package's unit may have flags for another kubelet, and its script
/// resets settings that the panel must restore.
/// </summary>
internal sealed class InstallKubernetes : IStep
{
    // Before 1.22, kubelet asks the metadata service of EC2 for credentials at each start. Elsewhere, it waits 7 to 20 s for a response.
    private const int FirstMinorWithoutEc2 = 22;

    private static readonly CheckCommand IsInstalled = new("binaries");
    private static readonly ChangeCommand Install = new("install-binaries");

    public string Key => "kubernetes-binaries";

    public Message Title => HostStepMessages.InstallKubernetesTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var kube = HostDirectories.Unpacked(input.Package);
        var bin = kube + "/bin";
        var package = input.Package.Manifest;
        var archive = ShellText.Quote($"{kube}/{package.RuntimeArchive}");
        var tool = target.LoadBalancer == LoadBalancerKind.Ipvs ? "ipvsadm" : "conntrack";
        var tryTool = target.LoadBalancer is not null && package.Binaries.Contains(tool) ? TryTool(bin, tool) : "";
        var texts = UnitFunctions(input.Spec, target);
        // Docker's archive has no CNI plugins.
        var missingPlugins =
            package.Runtime == RuntimeKind.Docker
                ? ShellScript.Text("no-missing-plugins-function")
                : ShellScript.Text("missing-plugins-function", ("RUNTIME_ARCHIVE", archive));
        return
        [
            IsInstalled.Plan(
                HostStepMessages.CheckBinaries,
                ShellScript.Text("binaries-installed", ("UNIT_FUNCTIONS", texts), ("BIN", bin), ("MISSING_PLUGINS", missingPlugins))
            ),
            Install.Plan(
                HostStepMessages.InstallBinaries,
                UnpackCrictl(input.Package)
                    + tryTool
                    + ShellScript.Text(
                        "install-binaries",
                        ("UNIT_FUNCTIONS", texts),
                        ("BIN", bin),
                        ("MISSING_PLUGINS", missingPlugins),
                        ("RUNTIME_ARCHIVE", archive)
                    ),
                minutes: 3
            ),
        ];
    }

    /// <summary>Shell functions that print kubelet's unit, its drop-in and the script for the node's network.</summary>
    public static string UnitFunctions(ClusterSpec spec, ClusterMember member) =>
        ShellScript.Text(
            "kubelet-unit-functions",
            ("RUNTIME", ContainerRuntimes.Of(spec).Unit),
            ("CREDENTIALS", spec.Version.Minor < FirstMinorWithoutEc2 ? ShellScript.Text("skip-ec2") : ":"),
            ("FLAGS", ContainerRuntimes.Of(spec).KubeletFlags is { } flags ? $" $({flags})" : ""),
            ("NETWORK", Network(spec, member))
        );

    /// <summary>The script that runs before kubelet and adds what the host's network lacks for pods and Services.</summary>
    public static string Network(ClusterSpec spec, ClusterMember member)
    {
        var services = Ipv4Networks.Parse(spec.ServiceSubnet);
        return ShellScript.Text(
            "node-network",
            ("PODS", Ipv4Networks.Parse(spec.PodSubnet)),
            ("SERVICES", services),
            ("SERVICE", services.AddressAt(1)),
            ("ADDRESS", member.Address)
        );
    }

    // The first packages with containerd have crictl only in its archive, which is not unpacked on hosts with their own containerd. kubeadm
    // does without it from 1.31 on, but the panel reaches the containers of the control plane with it.
    public static string UnpackCrictl(OfflinePackage package)
    {
        var (kube, manifest) = (HostDirectories.Unpacked(package), package.Manifest);
        var archive = ShellText.Quote($"{kube}/{manifest.RuntimeArchive}");
        return manifest.Runtime == RuntimeKind.Containerd && !manifest.Binaries.Contains("crictl")
            ? ShellScript.Text("unpack-crictl", ("RUNTIME_ARCHIVE", archive), ("BIN", kube + "/bin")) + "\n"
            : "";
    }

    // The load balancer calls it, and cannot report its errors. That of a package needs libraries that the host may lack.
    private static string TryTool(string bin, string tool) => ShellScript.Text("try-balancer-tool", ("BIN", bin), ("TOOL", tool)) + "\n";

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsInstalled, Install);
}
