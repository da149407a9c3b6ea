using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Edits;

/// <summary>What the panel adds to CoreDNS after kubeadm. It is no edit by hand, and no part of one that becomes a setting.</summary>
internal static class DnsFailoverFields
{
    private const string Apart = "podAntiAffinity";

    private static readonly string OwnRule = NormalizedValue.Of([], ConfigurationText.Read(DnsFailover.Affinity)[0].Find(Apart));

    public static void RemoveFrom(ConfigurationNode deployment)
    {
        var pod = deployment.Find("spec.template.spec");
        pod?.Find("tolerations")
            ?.Items?.RemoveAll(t =>
                DnsFailover.Taints.Contains(t.Find("key")?.Value) && t.Find("tolerationSeconds")?.Value == $"{DnsFailover.Seconds}"
            );
        if (pod?.Find("affinity") is { } affinity && NormalizedValue.Of([], affinity.Find(Apart)) == OwnRule)
        {
            affinity.Fields!.Remove(Apart);
        }
    }
}
