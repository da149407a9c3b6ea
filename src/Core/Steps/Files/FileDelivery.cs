namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="WriteMasterFiles"/>. It always writes missing files.</summary>
/// <param name="Changed">The paths that must get their content. Other files stay, because their owner can have edited them.</param>
/// <param name="InUse">Those of them that the cluster already uses. Of the others, only one that the panel wrote is replaced.</param>
/// <param name="Stages">True if <see cref="ConfigureControlPlane"/> replaces the files, so that they can go back.</param>
public sealed record FileDelivery(IReadOnlyList<string> Changed, IReadOnlyList<string> InUse, bool Stages);
