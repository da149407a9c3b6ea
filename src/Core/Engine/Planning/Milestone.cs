using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// A state that the cluster reaches before the end of a plan, such as a version between two others. It is stored at once.
/// </summary>
/// <param name="Stages">How many of the plan's stages lead to it. The next one waits for all their hosts.</param>
/// <param name="Spec">The state. The steps of these stages are computed from it.</param>
public sealed record Milestone(int Stages, ClusterSpec Spec);
