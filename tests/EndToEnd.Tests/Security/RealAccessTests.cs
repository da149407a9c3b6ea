using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class RealAccessTests
{
    private const string Name = "api.example.org";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = BackedUpCluster.Limit;

    [Theory]
    [InlineData("1.34")]
    [InlineData("1.17")]
    public async Task Kubeconfig_WhileAMasterIsOff_WorksByNameAndByContextUntilItIsRevoked(string version)
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var package = await (version == "1.17" ? RealPackage.WithDockerAsync(version) : RealPackage.OfAsync(version));
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 3, package);
        request.Settings = request.Settings with { ExtraSans = [Name] };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await CertificateFiles.AreLongAsync(scenario, ["h1", "h2", "h3"], []);
        var cluster = (await scenario.Backend.Clusters.FindAsync(id, None))!;
        var (issued, text) = await scenario.Backend.Kubeconfigs.IssueAsync(cluster, new(KubernetesRole.ClusterAdmin, 1, Name), None);
        await scenario.Lab.RunAsync("h3", "cat >> /etc/hosts", string.Concat(hosts.Select(h => $"{h.Address} {Name}\n")));
        await scenario.Lab.RunAsync("h3", "cat > /root/personal", text);
        const string Kubectl = "kubectl --kubeconfig /root/personal";

        await scenario.Lab.DoAsync("kill", "h1");
        await scenario.UntilHostAsync("h2", $"{Life.Kubectl} get nodes", TimeSpan.FromMinutes(2));

        await scenario.Lab.RunAsync("h3", $"{Kubectl} get nodes");
        await scenario.Lab.RunAsync("h3", $"""{Kubectl} --context "$({Kubectl} config get-contexts -o name | grep -e '-h2$')" get nodes""");
        var admin = await scenario.Backend.AdminKubeconfig.DownloadAsync(cluster, null, None);
        Assert.NotEqual(AdminGroup.Irrevocable, AdminKubeconfig.Read(admin).Group);

        var revoked = await scenario.Backend.Kubeconfigs.RevokeAsync(cluster, issued.Id, None);
        Assert.NotNull(revoked.UnboundAt);
        Assert.Contains("(Forbidden)", await scenario.Lab.RunAsync("h3", $"{Kubectl} get nodes 2>&1 || :"), StringComparison.Ordinal);
    }
}
