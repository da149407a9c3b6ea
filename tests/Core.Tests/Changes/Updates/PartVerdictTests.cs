using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class PartVerdictTests
{
    private static readonly DateOnly Today = new(2027, 1, 5);
    private static readonly string Runc = DefaultVersions.For(34)["runc"];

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
    [InlineData(36, "does not look for newer patches")]
    public void Judge_KubernetesOfThePackage_IsNeverCalledCurrent(int minor, string expected)
    {
        var part = new ClusterPart(ClusterPartKind.Kubernetes, "Kubernetes", [new($"v1.{minor}.0", [])], $"v1.{minor}.0");

        Assert.Contains(expected, Judge(part, minor).Verdict!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(90, false)]
    [InlineData(91, true)]
    public void Warning_AgeOfTheTable_NamesTheOptionAfter90Days(int days, bool warns)
    {
        var time = new DateTimeOffset(DefaultVersions.Date.AddDays(days), TimeOnly.MinValue, TimeSpan.Zero);
        var build = new Build(Guid.Empty, "1.36", "amd64", Core.Access.Actor.Panel, time);

        Assert.Equal(warns, build.Warning?.English.Contains("--with", StringComparison.Ordinal) == true);
    }

    private static ClusterPart Runtime(RunningVersion running, string offered) => new(ClusterPartKind.Runtime, "runc", [running], offered);

    private static ClusterPart Judge(ClusterPart part, int minor = 34) => PartVerdict.Judge(part, new(1, minor, 3), Today);
}
