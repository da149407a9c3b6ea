using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The button of a finding.</summary>
/// <param name="Href">The page that it opens.</param>
/// <param name="IsChange">True if that page starts a deployment.</param>
internal sealed record RemedyLink(string Text, string Href, bool IsChange = true)
{
    public static RemedyLink? Of(Cluster cluster, HealthFinding finding)
    {
        var root = $"/clusters/{cluster.Id}";
        var host = cluster.Spec.Members.Concat(cluster.Spec.NotCleaned).FirstOrDefault(m => m.HostId == finding.HostId);
        return finding.Remedy switch
        {
            Remedy.Replace when host is not null => new(T("Replace {0}", host.NodeName), $"{root}/nodes/{host.HostId}/replace"),
            Remedy.Remove when host is not null => new(T("Remove {0}", host.NodeName), $"{root}/nodes/remove?host={host.HostId}"),
            Remedy.Repair when host is not null => new(T("Repair {0}", host.NodeName), $"{root}/nodes/{host.HostId}/repair"),
            Remedy.Rebuild when host is not null => new(T("Rebuild {0}", host.NodeName), $"{root}/nodes/{host.HostId}/rebuild"),
            Remedy.RevertEdits => new(T("Revert the edit"), $"{root}/settings"),
            Remedy.Clean when host is not null => new(T("Clean {0}", host.NodeName), $"{root}/nodes/{host.HostId}/clean"),
            Remedy.SwitchOffFloatingIps when host is not null => new(
                T("Switch off floating IPs"),
                $"{root}/nodes/{host.HostId}/switch-off-ips"
            ),
            Remedy.Harden => new(T("Harden cluster"), $"{root}/settings?harden=true"),
            Remedy.RestrictFirewalls => new(T("Restrict firewalls"), $"{root}/firewalls/restrict"),
            Remedy.SpreadDns => new(T("Spread DNS"), $"{root}/dns/spread"),
            Remedy.TestCluster => new(T("Test again"), $"{root}/test"),
            Remedy.RecoverEtcd => new(T("Recover etcd"), $"{root}/etcd/recover"),
            Remedy.FreeSpace => new(T("Free space in etcd"), $"{root}/etcd/free-space"),
            Remedy.RenewCertificates when host is not null => new(T("Renew certificates"), $"{root}/certificates/renew?host={host.HostId}"),
            Remedy.RenewCertificates => new(T("Renew certificates"), $"{root}/certificates/renew"),
            Remedy.ExtendCas => new(T("Extend the CAs"), $"{root}/certificates/renew?extendCas=true"),
            Remedy.Upgrade => new(T("Complete the upgrade"), $"{root}/upgrade"),
            Remedy.Diagnose when host is not null => new(
                T("Diagnose {0}", host.NodeName),
                $"{root}/diagnosis/{host.HostId}",
                IsChange: false
            ),
            Remedy.Diagnose => new(T("Diagnose"), $"{root}/diagnosis", IsChange: false),
            Remedy.CheckAccess when host is not null => new(T("Check {0}", host.NodeName), $"/hosts/{host.HostId}", IsChange: false),
            Remedy.CheckAccess => new(T("Check hosts"), $"/hosts?cluster={cluster.Id}", IsChange: false),
            Remedy.Backups => new(T("View backups"), $"{root}/backups", IsChange: false),
            Remedy.Packages => new(T("View packages"), "/packages", IsChange: false),
            Remedy.Images => new(T("Load images"), $"{root}/images"),
            Remedy.OpenDeployment => new(T("View deployment"), $"/deployments/{finding.DeploymentId}", IsChange: false),
            _ => null,
        };
    }
}
