using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Applies an add-on of the package on a master, and waits until it runs.</summary>
public sealed class ApplyAddOn : IStep<AddOnOptions>
{
    /// <summary>The value of <see cref="Key"/>.</summary>
    public const string StepKey = "add-on";

    private static readonly Wait Running = new(AddOnMessages.Running, TimeSpan.FromMinutes(5), AddOnMessages.WhyNotRunning);

    /// <inheritdoc/>
    public string Key => StepKey;

    /// <inheritdoc/>
    public Message Title => AddOnMessages.ApplyAddOnTitle;

    /// <inheritdoc/>
    public AddOnOptions DefaultArguments(PlanInput input) => new("", Overwrite: false);

    /// <inheritdoc/>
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
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Background("apply", AddOnMessages.Apply(arguments), apply, 10),
            PlannedCommand.Read("running", AddOnMessages.CheckRunning, ShellScript.Text("add-on-state", kubectl, manifest)),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        await context.RunInBackgroundAsync("apply", cancellationToken);
        await context.UntilAsync(Running, "running", cancellationToken);
    }
}
