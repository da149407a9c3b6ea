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

    /// <summary>The argument of <c>waits-for-node-function.sh</c>.</summary>
    public static (string, object) Defaults => ("DEFAULTS", string.Join(" | ", AddOn.Defaults));

    private static (string, object) Kubectl => ("KUBECTL", KubeadmText.Kubectl);

    public string Key => AllSteps.AddOnKey;

    public Message Title => AddOnMessages.ApplyAddOnTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.AddOns;

    public AddOnOptions DefaultArguments(PlanInput input) => new("", Overwrite: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, AddOnOptions arguments)
    {
        var manifest = $"{HostDirectories.Unpacked(input.Package)}/addons/{arguments.Name}.yaml";
        var sentence = AddOnMessages.Apply(arguments);
        var apply = ApplyScript(input.Spec, manifest, arguments);
        if (arguments.Name == AddOn.LocalPath)
        {
            var folder = LocalPathVolumes.FolderIn(input.Spec);
            var adapted = ApplyScript(input.Spec, "$adapted", arguments);
            sentence += ". " + AddOnMessages.AdaptLocalPath(folder);
            apply = ShellScript.Text("apply-local-path", Kubectl, ("MANIFEST", manifest), ("FOLDER", folder), ("APPLY", adapted));
        }

        // Before the wait, so that one rollout brings both.
        if (input.Spec.AddOns?.Any(a => a.IsGateway && a.Name == arguments.Name) == true)
        {
            apply += "\n" + PublishGatewayIp.Script(input.Spec);
        }

        var state = ShellScript.Text("add-on-state", Kubectl, Defaults, ("MANIFEST", manifest), ("NAME", ShellText.Quote(arguments.Name)));
        return [ApiReady.Plan(input.Spec), Apply.Plan(sentence, apply, minutes: 10), CheckRunning.Plan(AddOnMessages.CheckRunning, state)];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.RunInBackgroundAsync(Apply);
        await context.UntilAsync(Running, CheckRunning);
    }

    private static string ApplyScript(ClusterSpec spec, string manifest, AddOnOptions arguments) =>
        ShellScript.Text(
            "apply-add-on",
            Kubectl,
            ("MANIFEST", manifest),
            ("OVERWRITE", arguments.Overwrite ? "true" : "false"),
            ("DRY_RUN", spec.Version.IsAtLeast(1, 18) ? "--dry-run=server" : "--server-dry-run")
        );
}
