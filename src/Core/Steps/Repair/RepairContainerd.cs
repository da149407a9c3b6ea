using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Adapts containerd's settings to kubelet again, for example after the update of a package has replaced them.</summary>
internal sealed class RepairContainerd : IStep
{
    private static readonly CheckCommand Fits = new("settings", expected: "");
    private static readonly ChangeCommand Adapt = new("adapt");

    public string Key => "repair-containerd";

    public Message Title => RepairMessages.RepairContainerdTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Fits.Plan(RepairMessages.CheckContainerd, ContainerRuntimes.Of(input.Spec).Health(input.Spec)),
            Adapt.Plan(RepairMessages.AdaptContainerd, Containerd.Repair(input.Spec), minutes: 2),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(Fits, Adapt);
}
