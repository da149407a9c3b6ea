using Riok.Mapperly.Abstractions;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>
/// Converts between Core's types and the API's, by name. A field of the API without a source, or a value that only one side has, fails the
/// build. After a rename in Core, add an attribute here: the API keeps its names. Answers that compute fields have a method <c>Of</c>.
/// </summary>
[Mapper(
    EnumMappingStrategy = EnumMappingStrategy.ByName,
    RequiredMappingStrategy = RequiredMappingStrategy.Target,
    RequiredEnumMappingStrategy = RequiredMappingStrategy.Both
)]
internal static partial class ContractMapping
{
    public static partial UserAccount ToContract(this Core.Access.UserAccount account);

    public static partial TokenAnswer ToContract(this Core.Access.ApiToken token);

    public static partial AuditEntry ToContract(this Core.Access.AuditEntry entry);

    [MapProperty(nameof(build.Transfers), nameof(BuildAnswer.Downloads))]
    public static partial BuildAnswer ToContract(this Core.Builds.Build build);

    public static partial NodeCertificate ToContract(this Core.Pki.NodeCertificate certificate);

    public static partial NodeState ToContract(this Core.Monitoring.NodeState node);

    public static ClusterAnswer ToContract(this Core.Clusters.Cluster cluster, Core.Monitoring.ClusterView view) =>
        cluster.ToContract(
            view.Report,
            [.. view.FloatingIpHolders.Select(m => m.NodeName)],
            [.. view.GatewayIpHolders.Select(m => m.NodeName)]
        );

    [MapNestedProperties(nameof(cluster.Spec))]
    [MapProperty("Spec.ControlPlaneEndpoint", nameof(ClusterAnswer.Endpoint))]
    [MapProperty("Spec.IsSimulator", nameof(ClusterAnswer.StandIn))]
    [MapProperty("Spec.Adopted.Maker", nameof(ClusterAnswer.AdoptedFrom))]
    // The cluster has a Version too: that of its row in the database.
    [MapProperty("Spec.Version", nameof(ClusterAnswer.Version))]
    private static partial ClusterAnswer ToContract(
        this Core.Clusters.Cluster cluster,
        Core.Monitoring.HealthReport health,
        IReadOnlyList<string> floatingIpHolders,
        IReadOnlyList<string> gatewayIpHolders
    );

    public static partial ClusterMember ToContract(this Core.Clusters.ClusterMember member);

    public static partial HealthReport ToContract(this Core.Monitoring.HealthReport report);

    [MapProperty("Text.Code", nameof(HealthFinding.Code))]
    public static partial HealthFinding ToContract(this Core.Monitoring.HealthFinding finding);

    public static partial HealthLevel ToContract(this Core.Monitoring.HealthLevel level);

    [MapProperty("Scope.Places", nameof(CredentialAnswer.Scope))]
    public static partial CredentialAnswer ToContract(this Core.Hosts.Credential credential);

    [MapProperty(nameof(deployment.ClusterName), nameof(DeploymentAnswer.Cluster))]
    [MapProperty(nameof(deployment.HasEnded), nameof(DeploymentAnswer.Finished))]
    public static partial DeploymentAnswer ToContract(this Core.Engine.Deployment deployment);

    public static partial ChannelAnswer ToContract(this Core.Notifications.NotificationChannel channel, string? newSecret);

    [MapNestedProperties(nameof(delivery.Notification))]
    public static partial DeliveryAnswer ToContract(this Core.Notifications.Delivery delivery);

    public static partial Core.Notifications.ChannelKind ToCore(this ChannelKind kind);

    public static partial Core.Notifications.MailSecurity ToCore(this MailSecurity security);

    public static partial UsageAnswer ToContract(this Core.Monitoring.NodeUsage usage);

    public static partial ConditionAnswer ToContract(this Core.Monitoring.NodeCondition condition);

    public static partial EventAnswer ToContract(this Core.Monitoring.WarningEvent warning);

    public static partial PodAnswer ToContract(this Core.Monitoring.PodState pod);

    public static partial LogLine ToContract(this Core.Engine.LogLine line);

    public static partial StepFailure ToContract(this Core.Engine.StepFailure failure);

    public static partial EtcdMemberState ToContract(this Core.Etcd.EtcdMemberState state);

    [MapProperty(nameof(package.IsStopped), nameof(IncomingAnswer.Stopped))]
    public static partial IncomingAnswer ToContract(this Core.Packages.IncomingPackage package);

    [MapProperty(nameof(key.Line), nameof(PublicKeyAnswer.PublicKey))]
    public static partial PublicKeyAnswer ToContract(this Core.Hosts.SshPublicKey key);

    public static partial UpgradeTargetAnswer ToContract(this Core.Changes.UpgradeTarget target);

    public static partial Core.Access.Role ToCore(this Role role);

    public static partial BalancedState ToContract(this Core.Monitoring.BalancedState state);

    public static partial Verdict ToContract(this Core.Checks.Verdict verdict);

    public static partial RuntimeKind ToContract(this Core.Packages.RuntimeKind runtime);

    public static partial PackageFileState ToContract(this Core.Packages.PackageFileState state);

    public static partial TestOutcome ToContract(this Core.Steps.TestOutcome outcome);

    [MapEnumValue(Core.Engine.CommandKind.Read, CommandKind.Look)]
    [MapEnumValue(Core.Engine.CommandKind.Background, CommandKind.Detached)]
    public static partial CommandKind ToContract(this Core.Engine.CommandKind kind);

    public static partial BackupOrigin ToContract(this Core.Backups.BackupOrigin origin);

    public static partial ApplyStatus ToContract(this Core.ClusterFiles.ApplyStatus status);

    public static partial StepStatus ToContract(this Core.Engine.StepStatus status);

    public static partial Core.Kubernetes.LoadBalancerKind ToCore(this LoadBalancerKind kind);

    public static partial Core.Kubernetes.KubeProxyMode ToCore(this KubeProxyMode mode);

    public static partial CredentialKind ToContract(this Core.Hosts.CredentialKind kind);

    public static partial Core.Hosts.CredentialKind ToCore(this CredentialKind kind);

    public static partial NodeRequestsAnswer ToContract(this Core.Monitoring.NodeRequests requests);

    public static partial WhatIfAnswer ToContract(this Core.Clusters.WhatIfReport report);

    public static partial EditsAnswer ToContract(this Core.Edits.HandEdits edits);

    public static partial PatchType ToContract(this Core.Clusters.PatchType type);

    public static partial Core.Clusters.PatchType ToCore(this PatchType type);

    public static partial HardeningLevel ToContract(this Core.Clusters.HardeningLevel level);

    public static partial Core.Clusters.HardeningLevel ToCore(this HardeningLevel level);

    // Otherwise the generator calls ToString, which uses the language of the reader.
    private static string English(Core.Message message) => message.English;
}
