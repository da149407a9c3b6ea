using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ReplaceNetworkPodTests
{
    private const int Passes = 0;
    private const int NoTraffic = 1;
    private const int NoPod = 3;

    [Theory]
    [InlineData(Passes, Passes, false)]
    [InlineData(Passes, NoTraffic, true)]
    [InlineData(Passes, NoPod, true)]
    [InlineData(NoTraffic, NoTraffic, false)]
    [InlineData(NoTraffic, NoPod, true)]
    [InlineData(NoPod, NoPod, false)]
    [InlineData(NoPod, NoTraffic, false)]
    public void Run_Trial_FailsOnlyIfTheNodeDidBetterBeforeAnyObjectChanged(int before, int after, bool fails)
    {
        var bench = new StepBench("replace-network-pod", "h1")
            .On("h2", "api-ready", "ok")
            .On("h2", "dns-pods", "100.64.0.2")
            .On("h2", "pod", "outdated", "outdated", "right")
            .On("h1", "traffic", FakeSessions.Result(after, "", "no answer"));
        bench.Earlier.Add(
            new()
            {
                DeploymentId = Samples.DeploymentId,
                Stage = "try-pod-traffic",
                HostId = Samples.HostId(1),
                Number = 1,
                Status = StepStatus.Succeeded,
                Activity = before switch
                {
                    NoTraffic => NetworkUpdateMessages.NoTrafficBefore("h1"),
                    NoPod => NetworkUpdateMessages.NoPodBefore("h1"),
                    _ => null,
                },
            }
        );

        var error = Record.Exception(bench.Run);

        Assert.Equal(fails ? typeof(CommandFailedException) : null, error?.GetType());
    }
}
