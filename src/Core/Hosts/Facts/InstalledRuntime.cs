namespace ClusterPanel.Core.Hosts;

/// <summary>A container runtime on a host.</summary>
/// <param name="Program">The program: <c>containerd</c> or <c>dockerd</c>.</param>
/// <param name="Version">The version, or empty.</param>
/// <param name="State">What no cluster can use, such as "stopped" or "without CRI", or else the cgroup driver.</param>
public sealed record InstalledRuntime(string Program, string Version, string State);
