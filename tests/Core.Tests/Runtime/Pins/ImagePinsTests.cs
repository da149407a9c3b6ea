using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Runtime;

public sealed class ImagePinsTests
{
    private const string Current = "k8s.gcr.io/kube-apiserver:v1.20.2\n",
        Network = "docker.io/calico/node:v3.8.2\n",
        Old = "k8s.gcr.io/kube-apiserver:v1.19.9\n";

    private readonly StepBench _bench = new StepBench("unpin-images", "h4")
        .On("h1", "api-ready", "")
        .On("h1", "used", "nginx calico/node:v3.8.2");

    [Fact]
    public async Task Import_SomeImagesArePinned_PinsOnlyTheOthers()
    {
        using var box = new Sandbox();
        var images = Samples.Package().Manifest.Images;
        box.Containerd("");
        box.Folder.Write("pinned", images[0] + "\n");
        box.Folder.Program(
            "ctr",
            $"""
            case "$*" in
              *" ls -q") printf '%s\n' {string.Join(' ', images)} ;;
              *" ls -q "*) cat pinned ;;
              *" label "*" io.cri-containerd.pinned=pinned "*) echo "$5" >> pinned ;;
            esac
            """
        );
        Assert.Equal($"{images[1]} is not pinned\n", (await box.RunPlannedAsync("import-images", "h1", "images")).Output);

        Assert.Equal(0, (await box.RunPlannedAsync("import-images", "h1", "import")).ExitCode);

        Assert.Equal(images, box.Folder.Read("pinned").TrimEnd().Split('\n'));
        Assert.Equal("complete\n", (await box.RunPlannedAsync("import-images", "h1", "images")).Output);
    }

    [Fact]
    public void Unpin_AfterAnUpgrade_KeepsThePackageAndThePodNetwork()
    {
        _bench.On("h4", "pins", Current + Network + Old, Current + Network).Run();

        Assert.Equal(Old, _bench.Inputs["unpin"]);
    }

    [Fact]
    public void Unpin_OnlyThePackageIsPinned_DoesNotAskTheCluster()
    {
        _bench.On("h4", "pins", Current).Run();

        Assert.Equal(["h4 pins"], _bench.Did);
    }

    [Fact]
    public void Unpin_ImageStaysPinned_NamesIt() => Assert.Contains(Old.Trim(), _bench.On("h4", "pins", Old).RunFails().Message);
}
