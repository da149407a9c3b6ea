using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using static ClusterPanel.Core.Tests.Runtime.RegistrySamples;

namespace ClusterPanel.Core.Tests.Runtime;

public sealed class RegistryRulesTests
{
    [Theory]
    [InlineData("")]
    [InlineData("..")]
    [InlineData("*.example")]
    [InlineData("https://a.example")]
    [InlineData("a.example/team")]
    [InlineData("a.example:70000")]
    [InlineData("a.example\n")]
    public void Check_InvalidHost_IsNamed(string host) => Assert.Equal([RegistryMessages.HostInvalid(host)], Errors([new(host)]));

    [Theory]
    [InlineData("a.example")]
    [InlineData("ftp://a.example")]
    [InlineData("https://u:p@a.example")]
    [InlineData("https://a.example/?b")]
    [InlineData("https://a.example/\"")]
    public void Check_InvalidMirror_IsNamedByItsNumber(string url) =>
        Assert.Equal([RegistryMessages.MirrorInvalid(1, Hub.Host)], Errors([Hub with { Mirrors = [url] }]));

    [Theory]
    [InlineData("index.docker.io", "docker.io")]
    [InlineData("a.example:443", "a.example")]
    public void Check_NameThatNoPullWouldUse_GivesTheRightOne(string host, string right) =>
        Assert.Equal([RegistryMessages.Misnamed(host, right)], Errors([new(host), Hub with { Mirrors = ["https://a.example:443"] }]));

    [Fact]
    public void Check_Ca_MayHaveOnlyCertificates()
    {
        Assert.Empty(Errors([Hub, Own with { Ca = $"# ours\n{Own.Ca}\n{Own.Ca}".ReplaceLineEndings("\r\n  ") }]));
        Assert.Single(Errors([Own with { Ca = "text" }]));
        Assert.Single(Errors([Own with { Ca = $"{Own.Ca}\n{Own.Ca!.Replace("CERTIFICATE", "PRIVATE KEY", StringComparison.Ordinal)}" }]));
    }

    [Fact]
    public void Check_LoginIncompleteTwiceOrWithoutTls_IsRefused()
    {
        Assert.All([Own with { User = null }, Own with { User = "a:b" }, Own with { Password = null }], r => Assert.Single(Errors([r])));
        Assert.Equal([RegistryMessages.HostTwice(Own.Host)], Errors([Own, Own]));
        Assert.Equal([RegistryMessages.LoginWithoutTls(Own.Host)], Errors([Own, Hub with { Mirrors = ["http://" + Own.Host] }]));
    }

    [Fact]
    public void Check_WhatDockerCannotDo_IsRefused()
    {
        Assert.Empty(Errors([Hub, Own with { Host = "other.example" }], RuntimeKind.Docker));
        Assert.Equal([RegistryMessages.DockerMirrorsOnlyHub("quay.io")], Errors([Hub with { Host = "quay.io" }], RuntimeKind.Docker));
        Assert.Equal([RegistryMessages.DockerMirrorWithLogin], Errors([Hub, Own], RuntimeKind.Docker));
        Assert.Equal(
            [RegistryMessages.DockerMirrorWithLogin],
            Errors([Hub with { User = "u", Password = Own.Password }], RuntimeKind.Docker)
        );
    }

    private static List<Message> Errors(Registry[] registries, RuntimeKind runtime = RuntimeKind.Containerd) =>
        [.. SettingsRules.Check(Samples.Spec() with { Registries = registries, Runtime = runtime }).Select(e => e.Message)];
}
