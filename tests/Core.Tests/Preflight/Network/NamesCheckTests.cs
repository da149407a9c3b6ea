using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class NamesCheckTests
{
    [Fact]
    public void Judge_OtherLineForOneOfTheNames_IsAWarningThatNamesIt()
    {
        var result = Judge(new NetworkReading { OtherNames = ["10.9.9.9 apiserver.cluster.local", "10.9.9.9 h1"] });

        Assert.Equal((Verdict.Warning, "10.9.9.9 apiserver.cluster.local"), (result.Verdict, result.Measured));
        Assert.Contains("10.9.9.9 apiserver.cluster.local; 10.9.9.9 h1.", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", Verdict.Ok)]
    [InlineData("files dns", Verdict.Ok)]
    [InlineData("mymachines resolve [!UNAVAIL=return] files dns", Verdict.Ok)]
    [InlineData("dns files", Verdict.Warning)]
    public void Judge_NameSources_MustBeginWithTheFile(string sources, Verdict expected) =>
        Assert.Equal(expected, Judge(new NetworkReading { NameSources = sources.Split(' ') }).Verdict);

    private static Finding Judge(NetworkReading network) =>
        new NamesCheck().Judge(
            new PreflightSubject(Samples.Host(1), Samples.Facts(1), NodeRole.Worker, Samples.Package(), new ClusterRequest(), [])
            {
                Network = network,
            }
        );
}
