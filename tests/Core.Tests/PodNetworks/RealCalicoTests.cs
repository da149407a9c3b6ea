using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.PodNetworks;

/// <summary>Gives Calico's own manifests, with the panel's edits, to a real API server. CONTRIBUTING.md describes the variables.</summary>
public sealed class RealCalicoTests : IDisposable
{
    private static readonly string? Manifests = Environment.GetEnvironmentVariable("CLUSTERPANEL_CALICO_MANIFESTS");
    private static readonly string? Kubectl = Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_KUBECTL");
    private static readonly PlanInput Input = new(Samples.ClusterId, Samples.Spec("v1.34.3"), Samples.Package("v1.34.3"));

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Update_From332To333_GivesWhatANewClusterHas()
    {
        Assert.SkipWhen(Manifests is null || Kubectl is null, "needs CLUSTERPANEL_CALICO_MANIFESTS and CLUSTERPANEL_TEST_KUBECTL");
        var earlier = Fitted("3.32.4");
        var later = Fitted("3.33.1");
        var (wanted, crds) = NetworkObject.ReadManifest(later);
        await RunAsync($"{Kubectl} apply --server-side -f -", earlier);

        var update = new NetworkUpdate(NetworkObject.ReadManifest(earlier).Objects, await ReadAsync(wanted), wanted);
        var change = new ChangeNetworkObjects().Commands(Input, Input.Spec.Members[0], NetworkScripts.Forward(update))[^1].Script;
        await RunAsync(change, string.Concat(crds.Select(crd => $"---\n{crd}\n")));
        var updated = await ReadAsync(wanted);

        await RunAsync($"{Kubectl} -n kube-system delete daemonset/calico-node deployment/calico-kube-controllers --wait=false", "");
        await RunAsync($"{Kubectl} apply --server-side --force-conflicts -f -", later);
        Assert.Empty(update.Conflicts);
        Assert.Equal((await ReadAsync(wanted)).Select(Pods), updated.Select(Pods));
        Assert.Contains($"value: \"{Input.Spec.PodSubnet}\"", later, StringComparison.Ordinal);
    }

    private static string Fitted(string version) =>
        new PodNetworkManifest(File.ReadAllText($"{Manifests}/calico-v{version}.yaml")).Fitted(Input.Spec).Text();

    private static string Pods(NetworkObject of) =>
        ConfigurationMerge.Canonical(of.Content.Find("spec.template.spec") ?? of.Content.Find("rules"));

    private async Task<List<NetworkObject>> ReadAsync(List<NetworkObject> objects) =>
        NetworkObject.Read(await RunAsync(UpdatePodNetworkPlanner.ReadScript(objects), ""));

    private async Task<string> RunAsync(string script, string input)
    {
        var own = script.Replace(KubeadmText.Kubectl, Kubectl, StringComparison.Ordinal);
        var file = _folder.Write("script", $"set -eu\ncd {_folder.Path}\n{own}");
        var result = await Tool.RunAsync("/bin/sh", [file], Encoding.UTF8.GetBytes(input));
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Output;
    }
}
