using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class ProxyCheckTests
{
    [Theory]
    [InlineData("", "", Verdict.Ok)]
    [InlineData("/etc/environment", "", Verdict.Warning)]
    [InlineData("/etc/environment", "localhost 10.0.0.0/8 luster.local", Verdict.Warning)]
    [InlineData("/etc/environment", "localhost apiserver.cluster.local", Verdict.Ok)]
    [InlineData("/etc/environment", ".cluster.local", Verdict.Ok)]
    [InlineData("/etc/environment", "*.Cluster.local", Verdict.Ok)]
    [InlineData("systemd", "*", Verdict.Ok)]
    public void Judge_Proxy_IsAWarningUnlessItExceptsTheApiServer(string source, string exceptions, Verdict expected)
    {
        var result = new ProxyCheck().Judge(
            new PreflightSubject(Samples.Host(1), Samples.Facts(1), NodeRole.Worker, Samples.Package(), new ClusterRequest(), [])
            {
                Network = new NetworkReading
                {
                    Proxies = source.Length > 0 ? [source] : [],
                    NoProxy = exceptions.Split(' ', StringSplitOptions.RemoveEmptyEntries),
                },
            }
        );

        Assert.Equal(expected, result.Verdict);
    }
}
