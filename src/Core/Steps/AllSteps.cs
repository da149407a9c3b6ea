using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>The panel's steps.</summary>
public static class AllSteps
{
    /// <summary>Every step. Add new ones here.</summary>
    public static StepCatalog Catalog { get; } =
        new([
            new ClaimHost(),
            new ConfigureKernel(),
            new DisableSwap(),
            new OpenFirewall(),
            new ConfigureApiServerName(),
            new SendPackage(),
            new InstallContainerRuntime(),
            new InstallKubernetes(),
            new ImportImages(),
            new CheckSettings(),
            new RunKubeadmInit(),
            new InstallPodNetwork(),
            new JoinControlPlane(),
            new ReleaseExpiredLeases(),
            new UseOwnApiServer(),
            new InstallLoadBalancer(),
            new JoinWorker(),
            new ConfigureKubectl(),
            new IssueKubeletCertificates(),
            new VerifyNode(),
            new VerifyCluster(),
            new DrainNode(),
            new SnapshotEtcd(),
            new RemoveEtcdMember(),
            new DeleteNode(),
            new CleanHost(),
            new StartNodeServices(),
            new RegisterNode(),
            new SetNodeLabels(),
            new RenewMasterCertificates(),
            new UpdateApiServerNames(),
            new RelaxEtcdProbes(),
            new CompactEtcd(),
            new DefragmentEtcd(),
            new DisarmEtcd(),
            new SetEtcdQuota(),
            new UpdateEtcdQuotaConfiguration(),
            new RestoreEtcd(),
            new CheckClusterForUpgrade(),
            new CheckHostForUpgrade(),
            new CheckStaticPodsForUpgrade(),
            new SnapshotBeforeUpgrade(),
            new ConfigureUpgrade(),
            new MoveDnsPods(),
            new UpgradeControlPlane(),
            new KeepCertificateValidity(),
            new UpgradeNode(),
            new VerifyUpgrade(),
            new EnterMaintenance(),
            new RunCommand(),
            new RestartHost(),
            new UncordonNode(),
        ]);
}
