using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps a new cluster from taking another machine's address, also if its creation was started without preflight.</summary>
internal sealed class CheckFloatingIp : IStep
{
    public static readonly ReadCommand ReadUse = new("use");

    public string Key => "check-floating-ip";

    public Message Title => FloatingIpMessages.CheckTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public static PlannedCommand PlanUse(ClusterSpec spec, ClusterMember master) =>
        ReadUse.Plan(FloatingIpMessages.ReadUse(spec.FloatingIp!), FloatingIpUse.Script(spec.FloatingIp!, master.Address));

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [PlanUse(input.Spec, target)];

    public Task RunAsync(StepContext context) => RequireAsync(context, mayRespond: false);

    public static async Task RequireAsync(StepContext context, bool mayRespond)
    {
        var master = context.Target.HostName;
        if (FloatingIpUse.Parse(master, await context.FetchAsync(ReadUse)).Obstacle(context.Spec, master, mayRespond) is { } why)
        {
            throw context.Failure(FloatingIpMessages.CheckTitle, why, FailureKind.Configuration);
        }
    }
}
