using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class MtuCheckTests
{
    [Theory]
    [InlineData(1500, 0, Verdict.Ok, "1500")]
    [InlineData(1500, 1400, Verdict.Warning, "1400")]
    [InlineData(0, 0, Verdict.Ok, "unknown")]
    public void Judge_LargestPacketThatArrives_IsComparedWithTheInterface(int own, int path, Verdict expected, string measured)
    {
        var host = Samples.Host(1);
        host.Facts = host.Facts! with { Mtu = new Dictionary<string, int> { ["eth0"] = own } };

        var result = new MtuCheck().Judge(
            new PreflightSubject(host, host.Facts, NodeRole.Worker, Samples.Package(), new ClusterRequest(), [])
            {
                Network = new NetworkReading { PathMtu = path },
            }
        );

        Assert.Equal((expected, measured, own > 0), (result.Verdict, result.Measured, result.IsChecked));
    }
}
