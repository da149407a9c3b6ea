using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

/// <summary>The free space that a host needs to join again.</summary>
internal static class RejoinSpace
{
    private const long MiB = 1 << 20;

    // kubelet's default (evictionHard).
    private const int LeastPercent = 15;

    public static string FreedScript(string folder, OfflinePackage package) =>
        ShellScript.Text("freed-space", ("FOLDER", folder), ("PACKAGE", HostDirectories.Folder(package)));

    /// <summary>True if the package fits beside the node's pods, and kubelet evicts none because of it.</summary>
    public static bool FitsNow(PlanInput input, RejoiningHost host)
    {
        var disk = Disks(input, host, snapshot: 0)[0];
        return disk.Free - disk.Needed >= disk.Size * LeastPercent / 100;
    }

    /// <summary>Why the space is not enough even after the cleaning, or null.</summary>
    public static async Task<Message?> WhyTooLittleAsync(
        PlanInput input,
        RejoiningHost host,
        long snapshot,
        IHostSession session,
        CancellationToken cancellationToken
    )
    {
        foreach (var (path, needed, free, _) in Disks(input, host, snapshot).Where(d => d.Free < d.Needed))
        {
            try
            {
                var output = (await session.RunAsync(RejoiningHost.Command(FreedScript(path, input.Package)), cancellationToken)).Output;
                var freed = HostAnswer.Read(session.Host.Name, path, output, o => HostAnswer.NumberOrZero("KiB", o.Trim(), 1L << 50));
                if (free + freed / 1024 < needed)
                {
                    return RejoinMessages.DiskTooSmall(path, needed);
                }
            }
            catch (HostTimeoutException)
            {
                // If the pods have too many files to count in time, they fill the disk, and the cleaning frees enough.
            }
        }

        return null;
    }

    /// <summary>The disks that get the package, its images, and a snapshot of so many bytes. All numbers are MiB.</summary>
    private static List<(string Path, long Needed, long Free, long Size)> Disks(PlanInput input, RejoiningHost host, long snapshot)
    {
        var package = input.Package;
        var images = package.Manifest.Files.Where(f => f.Key.StartsWith("images/", StringComparison.Ordinal)).Sum(f => f.Value);
        (string Path, long Bytes)[] writes =
        [
            // Images that the panel sends stay compressed.
            (HostDirectories.Root, package.Size + package.Manifest.UnpackedSize - (package.HostAddress is null ? images : 0)),
            (ContainerRuntimes.Of(input.Spec).Data, images),
            // As receive-snapshot.sh demands.
            ("/var/lib/etcd", 4 * snapshot),
        ];
        return
        [
            .. writes
                .Where(w => w.Bytes > 0)
                .GroupBy(w => host.Disk is { } data ? (Free: data.FreeMiB, Size: data.SizeMiB) : NodeRules.DiskOf(host.Facts, w.Path))
                .Select(g => (input.Spec.DataDirectory ?? g.First().Path, g.Sum(w => w.Bytes) / MiB, g.Key.Free, g.Key.Size)),
        ];
    }
}
