using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Compatibility;

/// <summary>Runs the two stages with which plans of version 1.0 carry the owner's files past the cleaning of a host that rejoins.</summary>
internal sealed class CarryOwnerFiles(string key) : IStep
{
    private static readonly ChangeCommand Copy = new("copy");

    public string Key => key;

    public Message Title => CompatibilityMessages.CarryOwnerFiles;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Copy);
}
