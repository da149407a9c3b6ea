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

    [Theory]
    [InlineData("b", 0, "abc")]
    [InlineData("refused", 1, "a")]
    public async Task Function_SeveralPatches_AppliesThoseOfTheTargetUntilOneFails(string second, int exitCode, string applied)
    {
        using var box = new Sandbox();
        box.Folder.Write("object", "");
        box.Folder.Program("kubectl", "case ${10} in *refused*) exit 1 ;; esac; { cat; echo \"${10}\"; } | tr -d '#\\n'");
        KubeadmPatch first = new("corednsservice", "a");
        var spec = Samples.Spec() with
        {
            Patches = [first, new("kubeproxyrole", "x"), first with { Text = second }, first with { Text = "c" }],
        };

        var result = await box.RunAsync(KubeadmPatches.Function(spec, spec.Members[0]) + "patch_file corednsservice object");

        Assert.Equal((exitCode, applied), (result.ExitCode, box.Folder.Read("object").Trim()));
    }

    [Fact]
    public void Questions_GateInThePatchOfOneNode_AreAskedThere()
    {
        var spec = Samples.Spec() with { Patches = [new(KubeadmPatches.Kubelet, "featureGates: {A: true, B: null}") { Nodes = ["h1"] }] };

        Assert.Equal(["--feature-gates=A=true"], Assert.Single(Questions.AboutPatches(spec, spec.Members[0])).Flags);
        Assert.Empty(Questions.AboutPatches(spec, spec.Members[1]));
    }
}
