using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>A name resolves through the Service of the cluster's DNS. The remedy replaces its pods, one after the other.</summary>
internal sealed class DnsPart : NodePart
{
    public override string Key => "dns";

    public override Message Name => NodePartMessages.Dns;

    // What replaces one of them can come later, or have another address.
    public static bool IsIn(ClusterSpec spec) => spec is { WithoutCoreDns: false, WithoutKubeProxy: false };

    /// <summary>A question over TCP, as an argument of printf. Its first two bytes are the length, which UDP omits.</summary>
    public static IEnumerable<string> Question(ClusterSpec spec) =>
        ClusterDns.Question($"kubernetes.default.svc.{spec.DnsDomain}").Select(b => $"\\{Convert.ToString(b, 8)}");

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => IsIn(spec);

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-dns",
            ("ADDRESS", Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(10)),
            ("QUESTION", string.Concat(Question(spec)))
        );

    public override PartFault? Explain(string word, string details) => word == "silent" ? new(NodePartMessages.DnsSilent) : null;

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [
            ApiReady.Plan(spec).OnAnyMaster(),
            NetworkPolicies.PlanOfDns,
            Remedy
                .Plan(NodePartMessages.Restart("CoreDNS"), ShellScript.Text("restart-dns", ("KUBECTL", KubeadmText.Kubectl)), 2)
                .OnAnyMaster(),
        ];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults) =>
        await context.ChangeAsync(Remedy, await context.HealthyControlPlaneAsync());

    public override async Task<IReadOnlyList<PartFault>> TestAsync(StepContext context)
    {
        var faults = await base.TestAsync(context);
        return faults.Count == 0 || await NetworkPolicies.FindAsync(context, await context.HealthyControlPlaneAsync()) is null
            ? faults
            : [];
    }
}
