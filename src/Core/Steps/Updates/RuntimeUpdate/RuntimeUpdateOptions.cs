namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="UpdateRuntime"/>.</summary>
/// <param name="AllowsDowngrade">True if the package's programs also replace newer ones.</param>
internal sealed record RuntimeUpdateOptions(bool AllowsDowngrade = false);
