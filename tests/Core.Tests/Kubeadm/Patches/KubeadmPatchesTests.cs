using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Programs;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class KubeadmPatchesTests
{
    [Fact]
    public async Task Write_FolderWithAnEarlierPatch_HasExactlyThoseOfTheMaster()
    {
        const string Text = "a: \"it's $(true) 100%s \\n\nCLUSTERPANEL_SCRIPT\n\"\n";
        using var box = new Sandbox();
        box.Folder.Write("patches/kube-scheduler.yaml", "");
        var spec = Samples.Spec() with
        {
            Patches =
            [
                new("etcd", Text) { Type = PatchType.Merge },
                new("etcd", "{}") { Nodes = ["h2"] },
                new(KubeadmPatches.Kubelet, "{}"),
            ],
        };
        var script = KubeadmPatches.Write(spec, spec.Members[0], "patches");

        await box.RunAsync($"sh <<'CLUSTERPANEL_SCRIPT'\n{script}\nCLUSTERPANEL_SCRIPT\n");

        Assert.Equal(
            ["etcd.yaml", "etcd0000+merge.yaml"],
            Directory.GetFiles(box.Folder["patches"]).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
        Assert.Equal(Text, box.Folder.Read("patches/etcd0000+merge.yaml"));
    }

    [Fact]
    public void Questions_GateInThePatchOfOneNode_AreAskedThere()
    {
        var spec = Samples.Spec() with { Patches = [new(KubeadmPatches.Kubelet, "featureGates: {A: true, B: null}") { Nodes = ["h1"] }] };

        Assert.Equal(["--feature-gates=A=true"], Assert.Single(Questions.OfPatches(spec, spec.Members[0])).Flags);
        Assert.Empty(Questions.OfPatches(spec, spec.Members[1]));
    }
}
