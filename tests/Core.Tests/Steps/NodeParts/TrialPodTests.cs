using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class TrialPodTests
{
    private static readonly CommandResult NoAnswer = FakeSessions.Result(12, "", "10.96.0.10\n");

    private readonly StepBench _worker = new StepBench("verify-node", "h4")
        .On("h1", "api-ready", "")
        .On("h4", "vip-ready", "")
        .On("h4", "record", "missing")
        .On("h4", "machine", "abc")
        .On("h1", "node", "True 10:00:00", "True 10:00:10");

    [Fact]
    public void VerifyNode_PodResolvesAName_AsksNeitherTheHostNorForPolicies()
    {
        _worker.Sessions.OnForward = (_, _, _) => throw new InvalidOperationException("A policy can keep the host from the DNS.");

        _worker.Run();

        Assert.Equal(["h4 trial-pod"], _worker.Changes);
        Assert.DoesNotContain("h1 policy", _worker.Did);
    }

    [Fact]
    public void VerifyNode_PodDoesNotStart_FailsWithKubeletsWords()
    {
        var failure = _worker.On("h4", "trial-pod", FakeSessions.Result(11, "", "no IP addresses available\n")).RunFails();

        Assert.EndsWith("A new pod does not start on h4: no IP addresses available", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void VerifyNode_PodNetworkStartsSlowly_TriesAgain()
    {
        _worker.On("h4", "trial-pod", FakeSessions.Result(11, "", "calico/node is not running\n"), FakeSessions.Ok("")).Run();

        Assert.Equal(["h4 trial-pod", "h4 trial-pod"], _worker.Changes);
    }

    [Fact]
    public void VerifyNode_NameDoesNotResolve_WaitsFourMinutesInAllAndFails()
    {
        var failure = _worker.On("h4", "trial-pod", NoAnswer).On("h1", "policy", "").RunFails();

        Assert.Contains("no answer from the cluster's DNS at 10.96.0.10", failure.Message, StringComparison.Ordinal);
        Assert.Equal("225 \n", _worker.Inputs["trial-pod"]);
    }

    [Fact]
    public void VerifyNode_PolicyCanExplainIt_SucceedsWithoutWaitingLonger()
    {
        _worker.On("h4", "trial-pod", NoAnswer).On("h1", "policy", "policy networkpolicy/deny-all").Run();

        Assert.Equal(["h4 trial-pod"], _worker.Changes);
    }

    [Theory]
    [InlineData("full")]
    [InlineData("refused")]
    [InlineData("static")]
    [InlineData("nsenter")]
    public void VerifyNode_TrialPodWouldSayNothing_Succeeds(string obstacle)
    {
        _worker.On("h4", "trial-pod", FakeSessions.Result(10, "", obstacle + "\n")).Run();

        Assert.Equal("h1 node", _worker.Did[^1]);
    }
}
