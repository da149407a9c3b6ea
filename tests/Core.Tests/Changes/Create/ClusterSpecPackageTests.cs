using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ClusterSpecPackageTests
{
    private readonly ClusterSpecBench _bench = new();

    [Fact]
    public void Build_NoPackage_NamesTheField() => _bench.FailsWith(null, "package");

    [Theory]
    [InlineData(PackageFileState.Missing, "Restore the file")]
    [InlineData(PackageFileState.Changed, "Register it again")]
    public void Build_PackageFileHasChanged_NamesTheFieldAndWhatToDo(PackageFileState state, string wayOut)
    {
        var package = Samples.Package();
        package.FileState = state;

        var build = Assert.Throws<InvalidInputException>(() => ClusterSpecBuilder.Build(_bench.Request, _bench.Hosts, package, []));
        var extend = Assert.Throws<InvalidInputException>(() => ClusterSpecBuilder.Extend(Samples.Spec(), [], [], _bench.Hosts, package));

        Assert.All([build, extend], e =>
            Assert.Contains(wayOut, Assert.Single(e.Errors, f => f.Field == "package").Message.English, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Build_OtherArchitecture_NamesTheField()
    {
        _bench.Facts(5, f => f with { Architecture = "arm64" });

        _bench.Fails("package");
    }

    [Fact]
    public void Build_PackageTooOld_NamesTheField() =>
        _bench.FailsWith(With(m => m with { Version = new KubernetesVersion(1, 15, 12) }), "package");

    [Fact]
    public void Build_DockerForAKubeletWithoutDockershim_NamesTheField() =>
        _bench.FailsWith(
            With(m =>
                m with
                {
                    Version = new KubernetesVersion(1, 24, 0),
                    Files = new Dictionary<string, long> { ["docker/docker.tgz"] = 1 },
                }
            ),
            "package"
        );

    [Fact]
    public void Build_NoCniInThePackage_NamesTheField() => _bench.FailsWith(With(m => m with { CniManifests = [] }), "cniManifest");

    [Fact]
    public void Build_SeveralCnis_RequiresAChoice()
    {
        var package = With(m => m with { CniManifests = ["conf/net/a.yaml", "conf/net/b.yaml"] });
        _bench.FailsWith(package, "cniManifest");

        _bench.Request.CniManifest = "conf/net/b.yaml";
        Assert.Equal("conf/net/b.yaml", ClusterSpecBuilder.Build(_bench.Request, _bench.Hosts, package, []).CniManifest);

        _bench.Request.CniManifest = "../../etc/shadow";
        _bench.FailsWith(package, "cniManifest");
    }

    private static OfflinePackage With(Func<PackageManifest, PackageManifest> change)
    {
        var package = Samples.Package();
        return new OfflinePackage
        {
            Id = package.Id,
            FileName = package.FileName,
            Path = package.Path,
            Size = package.Size,
            Sha256 = package.Sha256,
            Manifest = change(package.Manifest),
        };
    }
}
