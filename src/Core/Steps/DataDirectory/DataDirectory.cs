using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The setting that puts a node's large folders on another disk. Bind mounts keep their usual paths.</summary>
internal static partial class DataDirectory
{
    private static readonly string[] OfSystem = ["/bin", "/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/tmp", "/usr"];

    public static IEnumerable<FieldError> Check(string? directory) =>
        directory is null || (directory.Length <= 200 && PathPattern().IsMatch(directory) && !IsReserved(directory))
            ? []
            : [new("dataDirectory", DataDirectoryMessages.Invalid)];

    /// <summary>The folders that move, besides the panel's own.</summary>
    public static IReadOnlyList<string> Folders(IContainerRuntime runtime, NodeRole role) =>
        role == NodeRole.ControlPlane ? [runtime.Data, "/var/lib/kubelet", "/var/lib/etcd"] : [runtime.Data, "/var/lib/kubelet"];

    /// <summary>A script that changes nothing, for <see cref="DataDisk.Parse"/>.</summary>
    public static string Examine(string directory, IContainerRuntime runtime, NodeRole role) =>
        ShellScript.Text(
            "examine-data-directory",
            ("DIRECTORY", directory),
            ("FOLDERS", string.Join(' ', Folders(runtime, role))),
            ("PROGRAM", runtime.Program),
            ("MARK", runtime.Mark())
        );

    // The panel's folder in it must not be one that is mounted, or that cleaning empties.
    private static bool IsReserved(string directory) =>
        OfSystem
            .Concat(HostSnapshot.Trees)
            .Concat(ContainerRuntimes.All.Select(r => r.Data))
            .Append(HostDirectories.Root)
            .Any(reserved => $"{directory}/clusterpanel/".StartsWith(reserved + "/", StringComparison.Ordinal));

    [GeneratedRegex(@"^(/[A-Za-z0-9_][A-Za-z0-9._-]*)+\z", RegexOptions.CultureInvariant)]
    private static partial Regex PathPattern();
}
