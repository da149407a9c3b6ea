using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class LoadImagesTests
{
    private const string Folder = "var/lib/clusterpanel/images";

    [Fact]
    public void Run_NodeHasAll_ChangesNothing()
    {
        var bench = Bench().On("h1", "compare", "");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Run_PanelLacksOneArchive_LoadsTheOthersAndNamesIt()
    {
        var bench = Bench().On("h1", "compare", $"{Image("a").Piece}\n{Image("b", 2).Piece}", Image("a").Piece);
        bench.Images.Images.Add(Image("b", 2));

        Assert.Contains("does not have the archive of docker.io/library/a:latest.", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.Contains("h1 import", bench.Changes);
    }

    [Fact]
    public async Task Scripts_OneNameIsReplacedAndOneRemoved_LeaveNoDifferenceAndNoArchive()
    {
        using var box = new Sandbox();
        var (old, image) = (Image("a"), Image("a", 2));
        var spec = Samples.Spec(Samples.DockerVersion) with { Images = [image] };
        var scripts = new LoadImages()
            .Commands(new(Samples.ClusterId, spec, null), spec.Members[0])
            .ToDictionary(c => c.Key, c => c.Script);
        box.Folder.Program("docker", $"case $1 in images) echo a:latest ;; *) echo \"$@\" >> {box.Folder["did"]} ;; esac\n");
        box.Folder.Write($"{Folder}/loaded", $"{old.Piece} a:latest\n{old.Piece} b:1\n");
        Assert.Equal($"{image.Piece}\nb:1\n", (await box.RunAsync(scripts["compare"])).Output);
        box.Folder.Write($"{Folder}/{image.Piece}.tar.gz", "");

        var result = await box.RunAsync($"set -e\n{scripts["import"]}");

        Assert.Equal((0, "load -q\nrmi b:1\n"), (result.ExitCode, box.Folder.Read("did")));
        Assert.Equal("", (await box.RunAsync(scripts["compare"])).Output);
        Assert.Equal([box.Folder[$"{Folder}/loaded"]], Directory.GetFiles(box.Folder[Folder]));
    }

    [Fact]
    public void Unpin_AfterAnUpgrade_LeavesAnImageThatNoWorkloadUses()
    {
        OwnImage[] images = [Image("a")];
        var bench = new StepBench("unpin-images", "h4", (ClusterSpec spec) => spec with { Images = images }).On(
            "h4",
            "pins",
            images[0].Name
        );

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    private static StepBench Bench() => new("load-images", "h1", (ClusterSpec spec) => spec with { Images = [Image("a"), Image("b", 2)] });
}
