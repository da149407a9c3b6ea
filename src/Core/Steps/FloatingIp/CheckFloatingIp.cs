using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps a new cluster from taking another machine's address, also if its creation was started without preflight.</summary>
internal sealed class CheckFloatingIp(SharedIp ip) : IStep
{
    public static readonly ReadCommand ReadUse = new("use");

    public string Key => $"check-{ip.Name}";

    public Message Title => FloatingIpMessages.CheckTitle(ip.Text);

    public StepImpact Impact => StepImpact.Prepares;

    public static PlannedCommand PlanUse(SharedIp ip, ClusterSpec spec, ClusterMember node) =>
        ReadUse.Plan(FloatingIpMessages.ReadUse(ip.AddressIn(spec)!), FloatingIpUse.Script(ip, spec, node.Address));

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [PlanUse(ip, input.Spec, target)];

    public Task RunAsync(StepContext context) => RequireAsync(ip, context, mayRespond: false);

    public static async Task RequireAsync(SharedIp ip, StepContext context, bool mayRespond)
    {
        var node = context.Target.HostName;
        if (FloatingIpUse.Parse(node, await context.FetchAsync(ReadUse)).Obstacle(ip, context.Spec, node, mayRespond) is { } why)
        {
            throw context.Failure(FloatingIpMessages.CheckTitle(ip.Text), why, FailureKind.Configuration);
        }
    }
}
