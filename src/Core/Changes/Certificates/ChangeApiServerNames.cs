namespace ClusterPanel.Core.Changes;

/// <summary>Changes the additional API server names (SANs). Applies to all masters, including those that join later.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="ExtraSans">All additional names and addresses after the change.</param>
public sealed record ChangeApiServerNames(Guid ClusterId, IReadOnlyList<string> ExtraSans) : ClusterChange(ClusterId)
{
    /// <summary>The names with which a form was opened, or null. The change is refused if the cluster has others by now.</summary>
    public IReadOnlyList<string>? Opened { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeApiServerNamesPlanner(services.Running);
}
