using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ClusterTestTests
{
    private readonly StepBench _transfer = new StepBench("test-transfer", "h3")
        .On("h1", "api-ready", "")
        .On("h1", "policy", "")
        .On("h3", "pod-address", "10.9.0.3")
        .On("h4", "pod-address", "10.9.0.4")
        .On("h5", "pod-address", "10.9.0.5")
        .On("h5", "fetch", "all");

    [Fact]
    public void Transfer_Works_AsksOnlyTheNextNodeInBothDirections()
    {
        _transfer.On("h3", "fetch", "all").On("h4", "fetch", "all").Run();

        Assert.Equal(["h3 fetch", "h4 fetch"], _transfer.Did.Where(d => d.EndsWith("fetch", StringComparison.Ordinal)));
    }

    [Fact]
    public void Transfer_LargePacketsOfThisNodeAreLost_PointsToTheMtu()
    {
        var failure = Assert.Throws<TestFailedException>(_transfer.On("h3", "fetch", "small").Run);

        Assert.Matches("^Large packets between pods on h3 and h4 .* MTU", failure.Message);
    }

    [Theory]
    [InlineData("small", false)]
    [InlineData("all", true)]
    public void Transfer_OnlyTheNextNodeFails_FailsUnlessItFailsWithAThirdToo(string nextWithThird, bool fails)
    {
        _transfer.On("h3", "fetch", "small", "all").On("h4", "fetch", nextWithThird);

        Assert.Equal(fails, Record.Exception(_transfer.Run) is TestFailedException);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("policy networkpolicy/deny-all", false)]
    public void Transfer_NothingArrives_FailsUnlessAPolicyCanExplainIt(string policy, bool fails)
    {
        _transfer.On("h3", "fetch", "nothing").On("h1", "policy", policy);

        Assert.Equal(fails, Record.Exception(_transfer.Run) is TestFailedException);
    }

    [Fact]
    public void Results_OfAttempts_AreACellForEachNodeAndTest()
    {
        var spec = Samples.Spec();
        var plan = TestClusterPlan.Build(new PlanInput(Samples.ClusterId, spec, null), spec.Members[0]);
        var test = Deployment.Queued(Samples.Cluster(), DeploymentKind.TestCluster, "admin", Samples.Now);
        Attempt[] attempts =
        [
            Of(1, StepStatus.Succeeded, null),
            Of(2, StepStatus.Succeeded, "It is full."),
            Of(3, StepStatus.Failed, null),
        ];

        var results = Core.Steps.TestResult.Of(test, plan, attempts);

        Assert.Equal(["parts", "pod", "name", "transfer", "service", "scheduling", "join"], results.Select(r => r.Test).Distinct());
        Assert.Equal(
            [TestOutcome.Passed, TestOutcome.NotTested, TestOutcome.Failed, TestOutcome.Pending],
            results.Where(r => r.Test == "pod").Take(4).Select(r => r.Outcome)
        );

        Attempt Of(int host, StepStatus status, Message? remark) =>
            new()
            {
                DeploymentId = test.Id,
                Stage = "test-pod",
                HostId = Samples.HostId(host),
                Number = 1,
                Status = status,
                Activity = remark,
            };
    }
}
