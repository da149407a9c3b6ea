using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Masters that enforce Pod Security can get data from before its owner has labeled the namespaces. This gives them the labels from before
/// the restore, and names the pods that would still be refused. Its arguments are the privileged namespaces.
/// </summary>
internal sealed class KeepPodsAdmitted : IStep<IReadOnlyList<string>>
{
    private static readonly ChangeCommand Label = new("label");
    private static readonly ReadCommand ListRefused = new("refused");

    public string Key => "keep-pods-admitted";

    public Message Title => HardeningMessages.KeepAdmittedTitle;

    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments) =>
        [
            ApiReady.Plan(input.Spec),
            Label.Plan(
                HardeningMessages.KeepLabels,
                ShellScript.Text("keep-security-labels", ("KUBECTL", KubeadmText.Kubectl), ("PRIVILEGED", string.Join(' ', arguments))),
                minutes: 5
            ),
            ListRefused.Plan(HardeningMessages.ReadPods, PodSecurity.RefusedScript, minutes: 5),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.ChangeAsync(Label);
        var refused = PodSecurity.Lines(context.Target, await context.FetchAsync(ListRefused));
        context.Remark(refused.Count > 0 ? HardeningMessages.PodsRefused(string.Join("; ", refused)) : null);
    }
}
