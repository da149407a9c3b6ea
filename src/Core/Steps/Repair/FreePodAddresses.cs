using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Frees the addresses that pods still hold although they are gone, for example after a crash of the runtime.</summary>
internal sealed class FreePodAddresses : IStep
{
    private static readonly ChangeCommand Free = new("free");

    public string Key => "free-pod-addresses";

    public Message Title => RepairMessages.FreePodAddressesTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Free.Plan(RepairMessages.FreePodAddresses, ShellScript.Text("free-pod-addresses"))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Free);
}
