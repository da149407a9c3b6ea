using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using static ClusterPanel.Core.Steps.TestPod;

namespace ClusterPanel.Core.Steps;

/// <summary>Moves 1 MB to and from the <see cref="TestPod"/> of the next node. In a ring, the work grows only with the nodes.</summary>
internal sealed class TestTransfer : IStep
{
    // A pod network needs a moment for the route to a new pod.
    private const int Seconds = 5;

    // So many nodes in a row rarely lack their pod.
    private const int MaxCandidates = 6;

    public string Key => "test-transfer";

    public Message Title => TrialMessages.TransferTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [PlanAddress, PlanFetch(TrialMessages.Transfer), ApiReady.Plan(input.Spec).OnAnyMaster(), NetworkPolicies.PlanOfTrialPods];

    public async Task RunAsync(StepContext context)
    {
        if (await AddressAsync(context, context.Target) is not { } address)
        {
            context.Remark(TrialMessages.NoServer);
            return;
        }

        var own = new Pod(context.Target, address);
        var others = await FindNextAsync(context);
        if (others is not [var next, ..])
        {
            context.Remark(TrialMessages.NoOtherPod);
            return;
        }

        var moved = await MoveAsync(context, own, next);
        if (moved == Fetched.All)
        {
            return;
        }

        // If the next node fails with a third one too, and this node does not, only the next node's own test is to fail.
        if (others is [_, var third] && await MoveAsync(context, own, third) == Fetched.All)
        {
            if (await MoveAsync(context, next, third) != Fetched.All)
            {
                return;
            }
        }

        if (moved == Fetched.Small)
        {
            throw new TestFailedException(context.Target.HostName, TrialMessages.LargePacketsLost(own.Node.NodeName, next.Node.NodeName));
        }

        await FailUnlessPolicyAsync(context, TrialMessages.PodsCut(own.Node.NodeName, next.Node.NodeName));
    }

    // The two that follow the target in the ring.
    private static async Task<List<Pod>> FindNextAsync(StepContext context)
    {
        var members = context.Members.ToList();
        var own = members.FindIndex(m => m.HostId == context.Target.HostId);
        var ring = members.Skip(own + 1).Concat(members.Take(own));
        List<Pod> pods = [];
        foreach (var node in ring.Take(MaxCandidates).TakeWhile(_ => pods.Count < 2))
        {
            if (await AddressAsync(context, node) is { } address)
            {
                pods.Add(new(node, address));
            }
        }

        return pods;
    }

    private static async Task<Fetched> MoveAsync(StepContext context, Pod one, Pod other)
    {
        var received = await FetchAsync(context, one.Node, $"{Seconds} {other.Address}:{Port}");
        return received == Fetched.All ? await FetchAsync(context, other.Node, $"{Seconds} {one.Address}:{Port}") : received;
    }

    private sealed record Pod(ClusterMember Node, string Address);
}
