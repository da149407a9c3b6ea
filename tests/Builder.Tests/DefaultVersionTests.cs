using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder.Tests;

public sealed class DefaultVersionTests
{
    private static readonly int[] Minors = [.. KubernetesReleases.All.Select(r => r.Minor).Where(m => m >= BuildOrder.OldestMinor)];

    /// <summary>Each row has the first patch with the fix, for every line that may be a default.</summary>
    [Theory]
    [InlineData("traefik", "CVE-2026-71324", "3.6.24", "3.7.9")]
    [InlineData("traefik", "GHSA-fgjj-px3w-67xx", "3.6.25", "3.7.10")]
    [InlineData("containerd", "CVE-2026-53493", "1.7.36", "2.3.6")]
    [InlineData("runc", "CVE-2026-119101", "1.3.7", "1.5.4")]
    public void Versions_EveryKubernetes_HaveTheFix(string part, string flaw, params string[] fixes) => Assert.All(Minors, minor =>
        {
            var version = Default(minor, part);
            var fix = fixes.Select(Version.Parse).SingleOrDefault(f => f.ToString(2) == version.ToString(2));
            Assert.True(fix is not null && version >= fix, $"{part} {version} is not known to have the fix for {flaw}.");
        });

    /// <summary>Earlier versions of Kubernetes get lines that upstream no longer patches, or that never had the flaw.</summary>
    [Theory]
    [InlineData("traefik", "the panic of retries with WebSockets", 31, "3.7.8")]
    [InlineData("traefik", "GHSA-xv5x-242w-7hf7", 31, "3.7.17")]
    [InlineData("traefik", "the advisories of November 2026", 31, "3.7.20")]
    [InlineData("containerd", "CVE-2026-95839", 34, "2.3.7")]
    [InlineData("containerd", "CVE-2026-53490", 34, "2.3.9")]
    [InlineData("crictl", "CVE-2022-41723", 26, "1.26.1")]
    public void Versions_LaterKubernetes_HaveTheFix(string part, string flaw, int since, string fix) =>
        Assert.All(Minors.Where(m => m >= since).Select(m => Default(m, part)), version =>
            Assert.True(version >= Version.Parse(fix), $"{part} {version} lacks the fix for {flaw}.")
        );

    [Fact]
    public void Versions_EveryKubernetes_HaveNoLaterCrictl() => Assert.All(Minors, m => Assert.InRange(Default(m, "crictl").Minor, 24, m));

    // Traefik 3.8 waits for CRDs that Gateway API 1.5 lacks, and then serves no HTTPRoute.
    [Fact]
    public void Versions_EveryKubernetes_HaveTheCrdsThatTraefikNeeds() =>
        Assert.Equal(
            [("3.6", "1.4"), ("3.7", "1.5")],
            Minors.Select(m => (Default(m, "traefik").ToString(2), Default(m, "gateway-api").ToString(2))).Distinct()
        );

    private static Version Default(int minor, string part) => PartLine.For(minor)[part].Oldest;
}
