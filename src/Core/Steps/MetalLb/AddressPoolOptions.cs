namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="ConfigureAddressPool"/>.</summary>
/// <param name="Replace">True to replace the ranges of a pool that exists. Otherwise the step only creates what is missing.</param>
public sealed record AddressPoolOptions(bool Replace);
