using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives the renewed <c>admin.conf</c> to those who use it on a master of an adopted cluster: root and kube-vip.</summary>
internal sealed class PassOnAdminKubeconfig : IStep
{
    private static readonly ChangeCommand PassOn = new("pass-on");

    public string Key => "pass-on-admin-kubeconfig";

    public Message Title => CertificateStepMessages.PassOnAdminKubeconfigTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [PassOn.Plan(CertificateStepMessages.PassOnAdminKubeconfig, ShellScript.Text("pass-on-admin-kubeconfig"))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(PassOn);
}
