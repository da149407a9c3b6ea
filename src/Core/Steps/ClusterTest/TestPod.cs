using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>The trial pod that each node keeps during a test of the cluster. A web server of the panel listens in its network.</summary>
internal static class TestPod
{
    public const int Port = 18080;

    private static readonly ReadCommand<string?> ReadAddress = new("pod-address", line => Ipv4Networks.IsIPv4(line) ? line : null);
    private static readonly ReadCommand<Fetched> Fetch = new("fetch", HostAnswer.Word<Fetched>);

    public enum Fetched
    {
        Nothing,
        Small,
        All,
    }

    public static PlannedCommand PlanAddress { get; } =
        ReadAddress.Plan(TrialMessages.ReadPodAddress, ShellScript.Text("test-pod-address"));

    public static PlannedCommand PlanFetch(Message sentence) =>
        Fetch.Plan(sentence, ShellScript.Text("fetch-in-test-pod"), minutes: 2, input: TrialMessages.FetchInput);

    /// <summary>The address at which a node's pod serves. Null if it has none, or if it is another node and does not respond.</summary>
    public static async Task<string?> AddressAsync(StepContext context, ClusterMember node)
    {
        try
        {
            return await context.ReadAsync(ReadAddress, node);
        }
        catch (HostException) when (node.HostId != context.Target.HostId)
        {
            return null;
        }
    }

    /// <param name="from">The node whose pod asks.</param>
    /// <param name="request">The words that <c>fetch-in-test-pod.sh</c> reads.</param>
    public static Task<Fetched> FetchAsync(StepContext context, ClusterMember from, string request) =>
        context.ReadAsync(Fetch, from, Encoding.UTF8.GetBytes(request + "\n"));

    /// <summary>Fails the test, unless a policy of the owner can explain it. The plan must contain its commands.</summary>
    public static async Task FailUnlessPolicyAsync(StepContext context, Message failure)
    {
        var policy = await NetworkPolicies.FindAsync(context, await context.HealthyControlPlaneAsync());
        context.Remark(TrialMessages.PolicyCanExplain(policy ?? throw new TestFailedException(context.Target.HostName, failure)));
    }
}
