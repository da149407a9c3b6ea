using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Persistence;

internal static class StoreMessages
{
    private static readonly MessageCatalog Texts = new(nameof(StoreMessages));

    public static Message AuditedFirstKey => Texts.Get();

    public static Message KubeconfigInvalid(Message reason) => Texts.Get([reason]);

    public static Message CredentialInUse(Message names) => Texts.Get([names]);

    public static Message LogRemoved(long lines, int days) => Texts.Get([lines, days]);

    public static Message CredentialRemoved => Texts.Get();

    public static Message CredentialChanged(string credential) => Texts.Get([credential]);

    public static Message CredentialNameTaken(string credential) => Texts.Get([credential]);

    public static Message PlanInputRemoved => Texts.Get();

    public static Message ClusterChanged(string seen) => Texts.Get([seen]);

    public static Message ClusterHasKubeconfigs(Message owners) => Texts.Get([owners]);

    public static Message HostTaken => Texts.Get();

    public static Message DeploymentUnknown(Guid id) => Texts.Get([id]);

    public static Message AccountRemoved => Texts.Get();
    public static Message DeploymentRemoved => Texts.Get();

    public static Message WaitingPlanOutdated(string clusterName) => Texts.Get([clusterName]);

    public static Message DeploymentSucceeded(string clusterName) => Texts.Get([clusterName]);

    public static Message DeploymentNotStopped(string clusterName) => Texts.Get([clusterName]);

    public static Message DeploymentSuperseded(string clusterName) => Texts.Get([clusterName]);

    public static Message OtherDeploymentUnfinished(string clusterName) => Texts.Get([clusterName]);

    public static Message PlanAlreadyStarted(string cluster) => Texts.Get([cluster]);

    public static Message ClusterNameTaken(string cluster) => Texts.Get([cluster]);

    public static Message HostWasTaken => Texts.Get();

    public static Message HostNotCleaned(string host, string cluster) => Texts.Get([host, cluster]);

    public static Message HostInOtherCluster(string host, string cluster) => Texts.Get([host, cluster]);

    public static Message HostIsBastion(Message behind) => Texts.Get([behind]);

    public static Message HostAwaitsCleaning(string cluster) => Texts.Get([cluster]);

    public static Message HostIsNode(string? cluster) => Texts.Get([cluster]);

    public static Message HostChanged(string host) => Texts.Get([host]);

    public static Message CredentialOrBastionRemoved => Texts.Get();

    public static Message HostNameTaken(string name) => Texts.Get([name]);

    public static Message HostAddressTaken(string endpoint, string host) => Texts.Get([endpoint, host]);

    public static Message HostExisted => Texts.Get();

    public static Message AndMore(int count) => Texts.Get([count]);

    public static Message PackageRegistered(string path) => Texts.Get([path]);

    public static Message PackageRemoved => Texts.Get();

    public static Message PackageNeededByCreation(string? cluster) => Texts.Get([cluster]);

    public static Message PackageNeededByChange(Message deployment) => Texts.Get([deployment]);

    public static Message PackageNeededByPlan(Message deployment) => Texts.Get([deployment]);

    public static Message ChannelNameTaken(string name) => Texts.Get([name]);

    public static Message DeliveryExpired(int days) => Texts.Get([days]);

    public static Message TokenNameTaken(string token) => Texts.Get([token]);

    public static Message TokenRevoked => Texts.Get();

    public static Message TargetNameTaken(string name) => Texts.Get([name]);

    public static Message TargetInUse(string name, IEnumerable<string> users) => Texts.Get([name, users]);

    public static Message TestStartsAnew(string cluster) => Texts.Get([cluster]);
}
