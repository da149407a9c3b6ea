using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.PodNetworks;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Applies the diff that the plan shows with a host's awk.</summary>
public sealed class PodNetworkFitTests : IDisposable
{
    private const string Folder = "var/lib/clusterpanel/package/0123456789abcdef/";

    private readonly Sandbox _sandbox = new();

    public void Dispose() => _sandbox.Dispose();

    [Theory]
    [MemberData(nameof(Manifests.Known), MemberType = typeof(Manifests))]
    public async Task Fit_OnAHost_MatchesTheDiff(string manifest)
    {
        var input = Input(manifest);
        foreach (var awk in new[] { "mawk", "gawk", "busybox awk" }.Where(a => Tool.Exists(a.Split(' ')[0])))
        {
            _sandbox.Folder.Program("awk", $"exec {awk} \"$@\"\n");

            var result = await FitAsync(input, manifest);

            Assert.Equal((0, ""), (result.ExitCode, result.Error));
            Assert.Equal(Manifests.Patch(manifest, InstallPodNetwork.Diff(input)), _sandbox.Folder.Read(Folder + "pod-network.yaml"));
        }
    }

    [Fact]
    public async Task Fit_FileHasChanged_IsNotApplied()
    {
        var result = await FitAsync(
            Input(Manifests.NewFlannel),
            Manifests.NewFlannel.Replace("10.244", "10.245", StringComparison.Ordinal)
        );

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("differs from the plan:       \"Network\": \"10.245.0.0/16\",", result.Error);
        Assert.False(File.Exists(_sandbox.Folder[Folder + "pod-network.yaml"]));
    }

    private static PlanInput Input(string manifest)
    {
        var with = Samples.OtherPackage(Samples.OldVersion, m =>
            m with
            {
                CniTexts = new Dictionary<string, string> { ["conf/net/cni.yaml"] = manifest },
            }
        );
        return new PlanInput(Samples.ClusterId, Samples.Spec() with { PodSubnet = "10.32.0.0/12" }, with);
    }

    private Task<ToolResult> FitAsync(PlanInput input, string file)
    {
        _sandbox.Folder.Write(Folder + "kube/conf/net/cni.yaml", file);
        return _sandbox.RunAsync(
            "set -eu\n"
                + new InstallPodNetwork().Commands(input, Samples.Member(1, NodeRole.ControlPlane)).Single(c => c.Key == "fit").Script
        );
    }
}
