using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class PartVerdictTests
{
    private static readonly DateOnly Today = new(2027, 1, 5);
    private static readonly string Runc = PartLine.For(34)["runc"].Oldest.ToString();

    [Theory]
    [InlineData(ClusterPartKind.Runtime, "runc", "1.1.5", "1.1.5")]
    [InlineData(ClusterPartKind.Runtime, "runc", "1.1.5", "1.2.0")]
    [InlineData(ClusterPartKind.Runtime, "runc", "1.1.5", null)]
    [InlineData(ClusterPartKind.PodNetwork, "Calico", "v3.31.2", "v3.31.2")]
    [InlineData(ClusterPartKind.AddOn, "traefik", "v3.7.1", "v3.7.1")]
    public void Judge_PackageIsOldToo_LeadsToANewPackage(ClusterPartKind kind, string name, string running, string? offered)
    {
        var part = Judge(new(kind, name, [new(running, [])], offered));

        Assert.True(part.NeedsNewerPackage);
        Assert.Equal($"Outdated. A new package gets {part.Newest}.", part.Verdict!.English);
    }

    [Fact]
    public void Judge_PackageOrNodesHaveTheNewest_NeedsNoBuild()
    {
        Assert.Equal(PartMessages.PackageIsNewer.English, Judge(Runtime(new("1.1.5", []), Runc)).Verdict!.English);
        Assert.Equal(PartMessages.NoNewerKnown.English, Judge(Runtime(new(Runc, []), Runc)).Verdict!.English);
        Assert.Equal(PartMessages.OnlyReported.English, Judge(Runtime(new("1.1.5", [], IsOwners: true), "1.1.5")).Verdict!.English);
    }

    [Fact]
    public void Judge_KubernetesTooOldForABuild_SaysFromWhichVersionOnThereIsOne() =>
        Assert.Contains("1.24", Judge(Runtime(new("1.1.5", []), "1.1.5"), minor: 20).Verdict!.English, StringComparison.Ordinal);

    [Theory]
    [InlineData(34, "no security patches since 2026-10-27")]
    [InlineData(36, "Same as in the package")]
    public void Judge_KubernetesOfThePackage_IsNeverCalledCurrent(int minor, string expected)
    {
        var part = new ClusterPart(ClusterPartKind.Kubernetes, "Kubernetes", [new($"v1.{minor}.0", [])], $"v1.{minor}.0");

        Assert.Contains(expected, Judge(part, minor).Verdict!.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Newest_SeenInALookUpOrAPackage_IsTheLatestOfItsLineWithItsTime()
    {
        var package = Samples.Package("v1.34.7");
        SeenVersion[] lookedUp =
        [
            new("runc", new(1, 5, 10), Samples.Now),
            new("runc", new(1, 6, 0), Samples.Now),
            new(SeenVersion.Kubernetes, new(1, 34, 5), Samples.Now),
            new(SeenVersion.Kubernetes, new(1, 35, 9), Samples.Now),
        ];

        var newest = SeenVersion.NewestFor(34, lookedUp, [package]);

        Assert.Equal(lookedUp[0], newest["runc"]);
        Assert.Equal(new(SeenVersion.Kubernetes, new(1, 34, 7), package.RegisteredAt), newest[SeenVersion.Kubernetes]);
        Assert.Null(newest["containerd"].At);
    }

    [Theory]
    [InlineData("calico", "1.37")]
    [InlineData("flannel", "1.38")]
    [InlineData("none", "1.38")]
    public void ProposedVersion_ForAPodNetwork_IsTheNewestThatItIsTestedWith(string network, string expected) =>
        Assert.Equal(
            expected,
            ProposedVersion.For(network, new Microsoft.Extensions.Time.Testing.FakeTimeProvider(new(2027, 1, 9, 0, 0, 0, TimeSpan.Zero)))
        );

    private static ClusterPart Runtime(RunningVersion running, string offered) => new(ClusterPartKind.Runtime, "runc", [running], offered);

    private static ClusterPart Judge(ClusterPart part, int minor = 34) =>
        PartVerdict.Judge(part, new(1, minor, 3), SeenVersion.NewestFor(minor, [], []), Today);
}
