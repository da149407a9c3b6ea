using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class ShellGoldenTests
{
    public static TheoryData<string> Files => [.. GoldenTexts.Files.Keys];

    [Theory]
    [MemberData(nameof(Files))]
    public void Texts_ForHosts_MatchTheGoldenFile(string file) => Golden.Match(file, GoldenTexts.Files[file]);

    [Theory]
    [InlineData("Scripts")]
    [InlineData("Steps")]
    public void GoldenFiles_OfAFolder_AreAllCompared(string folder)
    {
        if (Golden.IsUpdating)
        {
            Unused().ForEach(name => File.Delete(Path.Combine(Golden.Folder, $"{name}.golden")));
        }

        Assert.Empty(Unused());

        List<string> Unused() => [.. Golden.Names(folder).Except(GoldenTexts.Files.Keys)];
    }

    // SELinux does not let systemd execute a file that is not in a folder for programs.
    [Fact]
    public void UnitTexts_ScriptsOfThePanel_AreRunByAShell()
    {
        var started = (ApiLoadBalancer.UnitText + HostsFile.UnitText)
            .Split('\n')
            .Where(l => l.StartsWith("ExecStart", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(3, started.Count);
        Assert.All(started, l => Assert.Matches("^ExecStart(Pre)?=-?/bin/sh (-c '[^']*)?/usr/local/lib/clusterpanel/", l));
    }

    [Theory]
    [InlineData(LoadBalancerKind.Nftables)]
    [InlineData(LoadBalancerKind.Ipvs)]
    public void Configuration_EachKind_MatchesTheGoldenFile(LoadBalancerKind kind)
    {
        var worker = Samples.Member(4, NodeRole.Worker, kind);

        Golden.Match(
            $"Balancer/load-balancer.conf.{kind.ToString().ToLowerInvariant()}",
            ApiLoadBalancer.Configuration(Samples.Spec(), worker)
        );
    }
}
