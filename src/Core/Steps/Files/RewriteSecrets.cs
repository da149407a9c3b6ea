using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Lets the API server store all Secrets again, with the key that now comes first. Their content stays.</summary>
internal sealed class RewriteSecrets : IStep
{
    private static readonly BackgroundCommand Rewrite = new("rewrite");

    public string Key => AllSteps.RewriteSecretsKey;

    public Message Title => FileStepMessages.RewriteSecretsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec),
            Rewrite.Plan(
                FileStepMessages.RewriteSecrets,
                ShellScript.Text("rewrite-secrets", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 120
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.RunInBackgroundAsync(Rewrite);
    }
}
