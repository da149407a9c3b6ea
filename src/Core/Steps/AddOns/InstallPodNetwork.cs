using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Applies the package's CNI manifest after adapting it to the cluster. The network's pods start on each node when it joins.
/// </summary>
internal sealed class InstallPodNetwork : IStep
{
    private static readonly ChangeCommand Adapt = new("fit");
    private static readonly ChangeCommand Apply = new("apply");
    private static readonly ReadCommand FindObjects = new("applied");

    public string Key => "pod-network";

    public Message Title => AddOnMessages.InstallPodNetworkTitle;

    /// <summary>The panel's changes to the package's manifest in the unified diff format. Empty if there are none.</summary>
    public static string Diff(PlanInput input) =>
        PodNetworkManifest.Of(input.Package.Manifest, input.Spec.CniManifest)?.Fit(input.Spec) ?? "";

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var name = input.Spec.CniManifest;
        var original = ShellText.Quote($"{HostDirectories.Unpacked(input.Package)}/{name}");
        var diff = Diff(input);
        var manifest = diff.Length > 0 ? HostDirectories.PodNetwork(input.Package) : original;
        return
        [
            ApiReady.Plan(input.Spec),
            .. diff.Length == 0 ? [] : new[] { Adapt.Plan(NodeStepMessages.AdaptPodNetwork(name), Patch(original, manifest, diff)) },
            Apply.Plan(NodeStepMessages.ApplyPodNetwork(name), ApplyScript(input.Spec, manifest), minutes: 5),
            FindObjects.Plan(
                NodeStepMessages.CheckPodNetwork,
                ShellScript.Text("pod-network-applied", ("KUBECTL", KubeadmText.Kubectl), ("MANIFEST", manifest))
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        if (context.HasCommand(Adapt))
        {
            await context.ChangeAsync(Adapt);
        }

        // kubectl apply checks and changes the objects itself.
        await context.ChangeAsync(Apply);

        await context.FetchAsync(FindObjects);
    }

    // Server-side apply is stable from 1.22 on. The owner updates the network with kubectl, so its fields get kubectl's own manager.
    // In a new cluster, they can only conflict with kubeadm or an earlier attempt.
    private static string ApplyScript(ClusterSpec spec, string manifest) =>
        spec.Version.IsAtLeast(1, 22)
            ? ShellScript.Text("apply-pod-network", ("MANIFEST", manifest), ("KUBECTL", KubeadmText.Kubectl))
            : $"{KubeadmText.Kubectl} apply -f {manifest}";

    // Few hosts have the command patch. The script fails if a line of the diff is not at its place in the file.
    private static string Patch(string from, string to, string diff) =>
        ShellScript.Text("patch-manifest", ("FROM", from), ("TO", to), ("DIFF", diff[..^1]));
}
