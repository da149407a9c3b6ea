using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Ends a master's share in the floating IP, and deletes its unit.</summary>
internal sealed class RemoveFloatingIp : IStep
{
    private static readonly CheckCommand IsRemoved = new("removed");
    private static readonly ChangeCommand Remove = new("remove");

    public string Key => "remove-floating-ip";

    public Message Title => FloatingIpMessages.RemoveTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsRemoved.Plan(FloatingIpMessages.CheckUnit, ShellScript.Text("floating-ip-removed")),
            Remove.Plan(FloatingIpMessages.RemoveUnit, ShellScript.Text("remove-floating-ip")),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsRemoved, Remove);
}
