namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="CheckClusterForUpgrade"/>.</summary>
/// <param name="UpdatesEtcd">True if the plan has the stages of <see cref="UpdateEtcd"/>.</param>
public sealed record ClusterCheck(bool UpdatesEtcd);
