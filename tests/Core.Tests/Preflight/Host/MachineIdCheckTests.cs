using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class MachineIdCheckTests
{
    [Theory]
    [InlineData("machine-1", Verdict.Ok)]
    [InlineData("machine-2", Verdict.Failed)]
    [InlineData("", Verdict.Ok)]
    public void MachineId_OfAClone_Fails(string id, Verdict expected) =>
        CheckBench.Verdicts(new MachineIdCheck(), Samples.Facts(1) with { MachineId = id }, expected, expected);

    [Fact]
    public void MachineId_Shared_NamesBothHostsAndHowToChangeIt()
    {
        var result = CheckBench.Judge(new MachineIdCheck(), Samples.Facts(1) with { MachineId = "machine-2" }, NodeRole.Worker);

        Assert.StartsWith("h1 and h2 have the same /etc/machine-id", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("rm -f /etc/machine-id", result.Fix?.English, StringComparison.Ordinal);
    }
}
