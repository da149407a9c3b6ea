using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Ends a node's share in an address, and deletes its unit.</summary>
internal sealed class RemoveFloatingIp(SharedIp ip) : IStep
{
    private static readonly CheckCommand IsRemoved = new("removed");
    private static readonly ChangeCommand Remove = new("remove");

    public string Key => $"remove-{ip.Name}";

    public Message Title => FloatingIpMessages.RemoveTitle(ip.Text);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsRemoved.Plan(FloatingIpMessages.CheckUnit(ip.Unit), ShellScript.Text("floating-ip-removed", ("NAME", ip.Name))),
            Remove.Plan(FloatingIpMessages.RemoveUnit(ip.Unit), ShellScript.Text("remove-floating-ip", ("NAME", ip.Name))),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsRemoved, Remove);
}
