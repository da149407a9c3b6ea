using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Applies an add-on of the package on a master, and waits until it runs.</summary>
internal sealed class ApplyAddOn : IStep<AddOnOptions>
{
    private static readonly BackgroundCommand Apply = new("apply");
    private static readonly ReadCommand CheckRunning = new("running");

    private static readonly Wait Running = new(AddOnMessages.Running, TimeSpan.FromMinutes(5), AddOnMessages.WhyNotRunning);

    public string Key => AllSteps.AddOnKey;

    public Message Title => AddOnMessages.ApplyAddOnTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.AddOns;

    public AddOnOptions DefaultArguments(PlanInput input) => new("", Overwrite: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, AddOnOptions arguments)
    {
        var manifest = ("MANIFEST", $"{HostDirectories.Unpacked(input.Package)}/addons/{arguments.Name}.yaml");
        var kubectl = ("KUBECTL", KubeadmText.Kubectl);
        var apply = ShellScript.Text(
            "apply-add-on",
            kubectl,
            manifest,
            ("OVERWRITE", arguments.Overwrite ? "true" : "false"),
            ("DRY_RUN", input.Spec.Version.IsAtLeast(1, 18) ? "--dry-run=server" : "--server-dry-run")
        );

        // Before the wait, so that one rollout brings both.
        if (input.Spec.AddOns?.Any(a => a.IsGateway && a.Name == arguments.Name) == true)
        {
            apply += "\n" + PublishGatewayIp.Script(input.Spec);
        }

        return
        [
            ApiReady.Plan(input.Spec),
            Apply.Plan(AddOnMessages.Apply(arguments), apply, minutes: 10),
            CheckRunning.Plan(AddOnMessages.CheckRunning, ShellScript.Text("add-on-state", kubectl, manifest)),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.RunInBackgroundAsync(Apply);
        await context.UntilAsync(Running, CheckRunning);
    }
}
