namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="ApplyAddOn"/>.</summary>
/// <param name="Name">Name of an add-on of the package.</param>
/// <param name="Overwrite">True to overwrite the changes of others that the previous attempt has named.</param>
public sealed record AddOnOptions(string Name, bool Overwrite);
