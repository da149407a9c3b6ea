using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>A cell in the table of a test of the cluster.</summary>
/// <param name="Test">The name of its column for programs.</param>
/// <param name="Title">The same for users.</param>
/// <param name="Why">Why it has failed or was not tested. Otherwise null.</param>
public sealed record TestResult(ClusterMember Node, string Test, Message Title, TestOutcome Outcome, Message? Why)
{
    private const string Prefix = "test-";

    /// <summary>The results so far, by test and then by node. Empty for other kinds of deployment.</summary>
    public static IReadOnlyList<TestResult> Of(Deployment deployment, Plan plan, IEnumerable<Attempt> attempts)
    {
        var last = Attempt.Last(attempts).ToDictionary(a => (a.Stage, a.HostId));
        return
        [
            .. from stage in plan.Stages
            where deployment.Kind == DeploymentKind.TestCluster && stage.Key.StartsWith(Prefix, StringComparison.Ordinal)
            from host in stage.Hosts
            select Of(stage.Key[Prefix.Length..], host.Member, last.GetValueOrDefault((stage.Key, host.Member.HostId))),
        ];
    }

    // A step that could not test says why in its remark.
    private static TestResult Of(string test, ClusterMember node, Attempt? attempt)
    {
        var pending = new TestResult(node, test, TrialMessages.Column(test), TestOutcome.Pending, null);
        return attempt switch
        {
            { Status: StepStatus.Failed } => pending with { Outcome = TestOutcome.Failed, Why = attempt.Failure?.Message },
            { Status: StepStatus.Succeeded, Activity: null } => pending with { Outcome = TestOutcome.Passed },
            { Status: StepStatus.Succeeded } => pending with { Outcome = TestOutcome.NotTested, Why = attempt.Activity },
            _ => pending,
        };
    }
}
