using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Looks for the files that the user's own kubeadm configuration mounts into the control plane. Without them, its pods do not start.
/// </summary>
internal static class MountedPathsScript
{
    /// <summary>The command for a master.</summary>
    /// <param name="paths">The paths that must exist.</param>
    public static HostCommand For(IEnumerable<string> paths) =>
        new(
            PreflightMessages.FindMountedPaths,
            ShellScript.Text("missing-paths", ("PATHS", string.Join(' ', paths.Select(ShellText.Quote)))),
            TimeSpan.FromSeconds(30)
        );

    /// <summary>The paths that the host does not have.</summary>
    public static IReadOnlyList<string> Parse(IReadOnlyList<string> paths, CommandResult result)
    {
        var missing = result.Output.Split('\n');
        return [.. paths.Where(p => missing.Contains(p))];
    }
}
