using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// kubelet gives new pods a nameserver that answers, and the cluster's domain. Only a revert of the edit helps, so a repair ends here.
/// </summary>
internal sealed class PodResolverPart : NodePart
{
    public override string Key => "pod-resolver";

    public override Message Name => NodePartMessages.PodResolver;

    // Another tool can keep kubelet's configuration elsewhere.
    public override bool IsOn(ClusterSpec spec, ClusterMember node) => DnsPart.IsIn(spec) && spec.Adopted is null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-pod-resolver",
            ("ADDRESS", Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(10)),
            ("DOMAIN", spec.DnsDomain),
            ("QUESTION", string.Concat(DnsPart.Question(spec)))
        );

    public override PartFault? Explain(string word, string details) =>
        (word, details.Split(' ')) switch
        {
            ("address", [var given, var right]) => Wrong("clusterDNS", given, right),
            ("domain", [var given, var right]) => Wrong("clusterDomain", given, right),
            _ => null,
        };

    private static PartFault Wrong(string field, string given, string right) =>
        new(NodePartMessages.PodResolverWrong(field, given, right))
        {
            KubeletField = field,
            ExplainsLaterParts = true,
            EndsRepair = true,
        };
}
