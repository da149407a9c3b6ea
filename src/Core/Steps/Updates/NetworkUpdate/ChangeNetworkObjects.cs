using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives the objects of the pod network their new version. Its DaemonSet replaces no pod yet.</summary>
internal sealed class ChangeNetworkObjects : IStep<NetworkScripts>
{
    private static readonly BackgroundCommand Change = new("change");

    public string Key => "change-network-objects";

    public Message Title => NetworkUpdateMessages.ApplyTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.ConfigureNodes;

    public NetworkScripts DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, NetworkScripts arguments)
    {
        var script = ShellScript.Text(
            "change-network-objects",
            ("KUBECTL", KubeadmText.Kubectl),
            ("ADDED", arguments.Added.TrimEnd()),
            ("CHANGE", arguments.Change),
            ("DRY_RUN", input.Spec.Version.IsAtLeast(1, 18) ? "--dry-run=server" : "''")
        );
        return
        [
            ApiReady.Plan(input.Spec),
            Change.Plan(NetworkUpdateMessages.Apply, script, minutes: 10, input: NetworkUpdateMessages.Crds),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var crds = NetworkObject.ReadManifest(context.Input.Package.Manifest.CniTexts![context.Spec.CniManifest]).Crds;
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.RunInBackgroundAsync(Change, Encoding.UTF8.GetBytes(string.Concat(crds.Select(crd => $"---\n{crd}\n"))));
    }
}
