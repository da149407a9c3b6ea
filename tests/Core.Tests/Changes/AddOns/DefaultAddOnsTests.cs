using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class DefaultAddOnsTests
{
    private static readonly OfflinePackage Package = Samples.OtherPackage(Samples.OldVersion, m =>
        m with
        {
            AddOns = [new("local-path", []), new("metrics-server", []), new("shop", [])],
        }
    );

    private readonly ClusterSpecBench _bench = new();

    [Theory]
    [InlineData("", "", "local-path metrics-server")]
    [InlineData("shop", "", "local-path metrics-server shop")]
    [InlineData("shop", "local-path", "metrics-server shop")]
    [InlineData("", "local-path metrics-server", "")]
    public void Build_PackageHasTheDefaults_AddsThoseThatAreNotLeftOut(string chosen, string without, string expected)
    {
        _bench.Request.AddOns = Words(chosen);
        _bench.Request.WithoutAddOns = Words(without);

        var spec = ClusterSpecBuilder.Build(_bench.Request, _bench.Hosts, Package, []);

        Assert.Equal(Words(expected), spec.AddOns?.Select(a => a.Name) ?? []);
    }

    [Fact]
    public void Build_PackageLacksTheDefaults_HasNoAddOns() => Assert.Null(_bench.Build().AddOns);

    [Theory]
    [InlineData("", "shop")]
    [InlineData("local-path", "local-path")]
    public void Build_WrongNameIsLeftOut_NamesTheField(string chosen, string without)
    {
        _bench.Request.AddOns = Words(chosen);
        _bench.Request.WithoutAddOns = [without];

        _bench.FailsWith(Package, "withoutAddOns");
    }

    [Fact]
    public void Warnings_OwnPodNetwork_SayThatTheDefaultsWait()
    {
        _bench.Request.CniManifest = "none";

        var warning = Assert.Single(AddOnRules.Warnings(ClusterSpecBuilder.Build(_bench.Request, _bench.Hosts, Package, [])));

        Assert.Matches("start once .*: local-path, metrics-server", warning.English);
    }

    [Fact]
    public void IsOfSystem_BusyboxOfLocalPath_CanStillBeLoaded()
    {
        string[] images = ["docker.io/library/busybox:1.37.0", "docker.io/rancher/local-path-provisioner:v0.0.39"];
        var spec = Samples.Spec() with { AddOns = [new("local-path", images)] };

        Assert.Equal([false, true], images.Select(image => ImageRules.IsOfSystem(image, spec, null)));
    }

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
