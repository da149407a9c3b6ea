using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Tells kubelet the name of its Node, on a host that has joined without that flag and whose hostname has changed.</summary>
internal sealed class KeepNodeName : IStep
{
    private static readonly CheckCommand IsPinned = new("name");
    private static readonly ChangeCommand Pin = new("pin-name");

    public string Key => "node-name";

    public Message Title => RepairMessages.KeepNodeNameTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsPinned.Plan(RepairMessages.CheckNodeName, ShellScript.Text("node-name-state")),
            Pin.Plan(RepairMessages.PinNodeName(target.NodeName), ShellScript.Text("pin-node-name", ("NODE", target.NodeName))),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsPinned, Pin);
}
