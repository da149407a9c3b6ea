using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The settings in the ConfigMaps of kubeadm and kubelet that an upgrade needs. kubeadm looks for images in the repository of the cluster's
/// first package, which the new package may not have. When it first writes a configuration with the validity of certificates, it sets its
/// own default of a year, and masters that join later would get such certificates.
/// </summary>
internal sealed class ConfigureUpgrade : IStep
{
    private static readonly CheckCommand IsConfigured = new("configuration");
    private static readonly ChangeCommand WriteConfiguration = new("write-configuration");

    public string Key => "configure-upgrade";

    public Message Title => UpgradeStepMessages.ConfigureUpgradeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.UpgradeMasters;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        (string, object)[] arguments =
        [
            ("KUBECTL", KubeadmText.Kubectl),
            ("REPOSITORY", ShellText.Quote(PackageImages.Repository(input.Package.Manifest))),
            ("VALIDITY", InGo(input.Spec.CertificateYears)),
            ("VALIDITY_OF_AUTHORITY", InGo(Validity.CaYears(input.Spec.CertificateYears))),
            ("ALLOWS_CGROUP_V1", KubeadmApi.AllowsCgroupV1(input.Spec) ? "yes" : ""),
        ];
        return
        [
            ApiReady.Plan(input.Spec),
            IsConfigured.Plan(UpgradeStepMessages.CheckConfiguration, ShellScript.Text("upgrade-configuration-state", arguments)),
            WriteConfiguration.Plan(UpgradeStepMessages.WriteConfiguration, ShellScript.Text("write-upgrade-configuration", arguments)),
            .. SocketAnnotation.Plan(input.Spec, input.Spec.Members),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.EnsureAsync(IsConfigured, WriteConfiguration);
        await SocketAnnotation.RestoreAsync(context, context.Target);
    }

    // As Go prints it, and therefore kubeadm, so that the check finds no difference afterwards.
    private static string InGo(int years) => Validity.Hours(years) + "0m0s";
}
