using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class StoredNamesTests
{
    // Databases and stored plans contain them: a value may be renamed only with a migration.
    [Theory]
    [InlineData(typeof(Role), "Viewer", "Operator", "Administrator")]
    [InlineData(typeof(CredentialKind), "Password", "PrivateKey")]
    [InlineData(typeof(ChannelKind), "Email", "Webhook", "Slack", "DingTalk", "WeCom", "Feishu")]
    [InlineData(typeof(BackupOrigin), "Requested", "Scheduled", "BeforeUpgrade", "BeforeRestore", "Imported", "BeforeTakeOver")]
    [InlineData(typeof(MailSecurity), "StartTls", "Tls", "None")]
    [InlineData(typeof(DeliveryStatus), "Pending", "Delivered", "Failed")]
    [InlineData(typeof(NodeRole), "ControlPlane", "Worker")]
    [InlineData(typeof(LoadBalancerKind), "Ipvs", "Nftables")]
    [InlineData(typeof(KubeProxyMode), "Iptables", "Ipvs", "Nftables")]
    [InlineData(typeof(CgroupDriver), "Systemd", "Cgroupfs")]
    [InlineData(typeof(ClusterStatus), "Creating", "Ready", "Resetting", "Removed")]
    [InlineData(typeof(DeploymentStatus), "Queued", "Running", "Succeeded", "Failed", "Canceled", "Interrupted")]
    [InlineData(typeof(StepStatus), "Pending", "Running", "Succeeded", "Skipped", "Failed", "Canceled")]
    [InlineData(typeof(RequestKind), "Cancel", "Stop", "Retry", "Skip", "TakeOver")]
    [InlineData(typeof(FailureKind), "Permanent", "Network", "Authentication", "Configuration", "Busy", "Foreign")]
    [InlineData(
        typeof(DeploymentKind),
        "CreateCluster",
        "AddNodes",
        "RemoveNodes",
        "ReplaceMaster",
        "RepairNodes",
        "ResetCluster",
        "CleanHosts",
        "RenewCertificates",
        "ChangeApiServerNames"
    )]
    public void Names_OfAnEarlierVersion_AreKnown(Type type, params string[] names) => Assert.Empty(names.Except(Enum.GetNames(type)));
}
