using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Resolves a name in a node's <see cref="TestPod"/>.</summary>
internal sealed class TestName : IStep
{
    private static readonly ReadCommand<Answer> Resolve = new("resolve", HostAnswer.Word<Answer>);

    private enum Answer
    {
        Silent,
        Absent,
        Right,
    }

    public string Key => "test-name";

    public Message Title => TrialMessages.NameTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Resolve.Plan(Title, TrialPod.Script("resolve-in-test-pod", input.Spec)),
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            NetworkPolicies.PlanOfDns,
        ];

    public async Task RunAsync(StepContext context)
    {
        if (!DnsPart.IsIn(context.Spec))
        {
            context.Remark(TrialMessages.NoDns);
            return;
        }

        var answer = await context.ReadAsync(Resolve);
        if (answer == Answer.Absent)
        {
            context.Remark(TrialMessages.NoPod);
        }
        else if (answer == Answer.Silent)
        {
            await TestPod.FailUnlessPolicyAsync(context, TrialMessages.DoesNotResolve(context.Target.NodeName, "kube-dns"));
        }
    }
}
