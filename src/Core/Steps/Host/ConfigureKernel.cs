using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>Sets the kernel modules and sysctl values that Kubernetes needs, now and at every boot.</summary>
/// <remarks>Source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/ (prerequisites).</remarks>
internal sealed class ConfigureKernel : IStep
{
    private static readonly CheckCommand HasSettings = new("settings");
    private static readonly ChangeCommand ApplySettings = new("apply-settings");

    private static readonly string[] Values =
    [
        "net.ipv4.ip_forward = 1",
        "net.bridge.bridge-nf-call-iptables = 1",
        "net.bridge.bridge-nf-call-ip6tables = 1",
        // Calico up to 3.11 exits if the value is 2, which is Ubuntu's default.
        "net.ipv4.conf.all.rp_filter = 0",
    ];

    // What kubelet sets itself, unless it protects the kernel's defaults. Then it exits if a value differs (setupKernelTunables).
    private static readonly string[] ValuesOfKubelet =
    [
        "vm.overcommit_memory = 1",
        "vm.panic_on_oom = 0",
        "kernel.panic = 10",
        "kernel.panic_on_oops = 1",
        "kernel.keys.root_maxkeys = 1000000",
        "kernel.keys.root_maxbytes = 25000000",
    ];

    public string Key => "kernel-settings";

    public Message Title => HostStepMessages.ConfigureKernelTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        string[] modules =
        [
            .. HostFactsScript.KernelModules,
            // kube-proxy wants more schedulers than it uses.
            .. input.Spec.KubeProxyMode == KubeProxyMode.Ipvs ? new[] { "ip_vs", "ip_vs_rr", "ip_vs_wrr", "ip_vs_sh" }
            : target.LoadBalancer == LoadBalancerKind.Ipvs ? new[] { "ip_vs", "ip_vs_rr" }
            : [],
        ];
        string[] values = [.. Values, .. OwnConfiguration.ProtectsKernelDefaults(input.Spec, target.Role) ? ValuesOfKubelet : []];
        return
        [
            HasSettings.Plan(
                HostStepMessages.CheckKernel,
                ShellScript.Text("kernel-settings-state", ("CHECK_VALUES", string.Join('\n', values.Select(Check))))
            ),
            ApplySettings.Plan(
                HostStepMessages.ApplyKernelSettings,
                ShellScript.Text("apply-kernel-settings", ("MODULES", string.Join(' ', modules)), ("VALUES", string.Join('\n', values)))
            ),
        ];
    }

    // A setting is "name = value", as in the files of sysctl.
    private static string Check(string setting)
    {
        var parts = setting.Split(" = ");
        return ShellScript.Text("check-sysctl", ("FILE", parts[0].Replace('.', '/')), ("VALUE", parts[1]), ("NAME", parts[0]));
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(HasSettings, ApplySettings);
}
