using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Asks a master's own API server in the name of the earlier admin.conf. Its arguments are the revoked groups.</summary>
internal sealed class VerifyOldAdminRefused : IStep<IReadOnlyList<string>>
{
    private static readonly ReadCommand IsRefused = new("refused");
    private static readonly Wait ForRefusal = new(
        KubeconfigStepMessages.OldAdminRefused,
        TimeSpan.FromMinutes(1),
        KubeconfigStepMessages.OtherAuthorizer
    );

    public string Key => "verify-old-admin-refused";

    public Message Title => KubeconfigStepMessages.VerifyTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [AdminGroup.OfKubeadm];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments) =>
        [
            IsRefused.Plan(
                KubeconfigStepMessages.AskAsOldAdmin,
                ShellScript.Text(
                    "old-admin-refused",
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("ADDRESS", target.Address),
                    ("PORT", input.Spec.ApiServerPort),
                    ("USER", AdminGroup.User),
                    ("GROUPS", string.Join(' ', arguments))
                )
            ),
        ];

    public Task RunAsync(StepContext context) => context.UntilAsync(ForRefusal, IsRefused);
}
