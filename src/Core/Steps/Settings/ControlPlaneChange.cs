namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="ConfigureControlPlane"/>.</summary>
/// <param name="Before">What the settings have added to kubeadm's configuration, or null.</param>
/// <param name="After">What they add from now on, or null.</param>
/// <param name="Components">The static pods that change, in order.</param>
public sealed record ControlPlaneChange(string? Before, string? After, IReadOnlyList<string> Components);
