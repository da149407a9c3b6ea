using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>The panel's steps.</summary>
public static class AllSteps
{
    /// <summary>Key of the step that applies an add-on. Pages offer another way out if it fails.</summary>
    public const string AddOnKey = "add-on";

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
            new ConfigureRegistries(),
            new WriteMasterFiles(),
            new RewriteSecrets(),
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
            new ApplyAddOn(),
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
            new ConfigureControlPlane(),
            new ConfigureKubelet(),
            new ConfigureKubeadmAddOn(),
            new RemoveKubeadmAddOn(),
            new StoreSettings(),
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
            new UpdateEtcd(),
            new MoveDnsPods(),
            new UpgradeControlPlane(),
            new KeepCertificateValidity(),
            new UpgradeNode(),
            new UnpinOldImages(),
            new VerifyUpgrade(),
            new EnterMaintenance(),
            new RunCommand(),
            new RestartHost(),
            new UncordonNode(),
        ]);
}
