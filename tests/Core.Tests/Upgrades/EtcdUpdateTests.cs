using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class EtcdUpdateTests
{
    [Theory]
    [InlineData("v1.34.3", "3.5.26-0 3.5.32-0 3.6.5-0", "3.5.32-0")]
    [InlineData("v1.34.3", "3.6.5-0 v3.5.26", "v3.5.26")]
    [InlineData("v1.34.3", "3.5.24-0 3.6.5-0 latest", null)]
    [InlineData("v1.35.0", "3.5.32-0 3.6.6-0", null)]
    [InlineData("v1.37.0", "3.5.32-0 3.6.16-0 3.7.0-0", "3.6.16-0")]
    public void In_Package_IsItsNewestSufficientPatchOfThePreviousEtcd(string version, string tags, string? expected)
    {
        var package = Samples.Package(version).Manifest with { Images = [.. tags.Split(' ').Select(t => $"quay.io/coreos/etcd:{t}")] };

        Assert.Equal(expected, EtcdUpdate.In(package)?.Image.Split(':')[1]);
    }

    [Theory]
    [InlineData("v1.34.0", "3.5.21", "3.5.21", false, true)]
    [InlineData("v1.34.0", "3.5.32", "3.5.21", false, true)]
    [InlineData("v1.34.0", "3.6.5", "3.5.32", false, false)]
    [InlineData("v1.34.0", "3.4.13", "3.4.13", true, false)]
    [InlineData("v1.37.0", "3.6.8", "3.6.8", false, true)]
    [InlineData("v1.37.0", "3.5.32", "3.5.32", true, false)]
    public void Check_PackageHasTheUpdate_PassesFromItsMinorVersionOn(string version, string first, string others, bool blocks, bool names)
    {
        var spec = Samples.Spec(version);
        var update = EtcdUpdate.For(spec.Version)!;
        var members = spec.ControlPlane.Select((m, i) => Samples.Etcd(m) with { Version = i == 0 ? first : others });

        var found = EtcdChecks.CheckVersion(spec, [.. members], wasRestored: true, update);

        Assert.Equal((blocks, blocks), (found.Blocks, found.Fix is not null));
        Assert.Equal(names, found.Measured.English.Contains(update.Image, StringComparison.Ordinal));
    }

    [Fact]
    public void Check_PackageLacksTheUpdate_NamesTheImage()
    {
        var spec = Samples.Spec("v1.34.0");

        Assert.Contains(
            "etcd:3.5.32-0",
            EtcdChecks.CheckVersion(spec, [Samples.Etcd(spec.Members[0]) with { Version = "3.5.21" }]).Fix?.English
        );
    }
}
