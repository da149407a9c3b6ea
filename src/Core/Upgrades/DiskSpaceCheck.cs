using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The disks of a host have room for what the upgrade writes.</summary>
internal static class DiskSpaceCheck
{
    private const string DefaultImageThreshold = "85";
    private const long MiB = 1 << 20;
    private const long MaxKiB = 1L << 50;

    /// <summary>The finding, from the lines of <c>used-disk.sh</c>.</summary>
    /// <exception cref="FormatException">A size is impossible.</exception>
    public static Finding Of(PlanInput input, HostFacts facts, ILookup<string, string> used)
    {
        if (used["mounted"].Contains("noexec"))
        {
            return UpgradeChecks.Disk.Found("noexec").Fails(UpgradesMessages.AllowPrograms(HostDirectories.Root));
        }

        // The host has the archive and the files at the same time. The container runtime stores the images again.
        var unpacked = RoundedUp(input.Package.Manifest.UnpackedSize);
        var etcd = MiBOf("etcd");
        // No pod uses the new images yet, so kubelet deletes them on a disk that is fuller than this.
        var threshold = HostAnswer.NumberOrZero("threshold", used["threshold"].FirstOrDefault() ?? DefaultImageThreshold, 100);
        var images = ContainerRuntimes.Of(input.Spec).Data;
        var reserve = facts.SizeMiB.GetValueOrDefault(images) * (100 - threshold) / 100;
        var writes = new[]
        {
            (Path: HostDirectories.Root, Needed: used.Contains("package") ? 0 : RoundedUp(input.Package.Size) + unpacked),
            (Path: images, Needed: reserve + (used.Contains("images") ? 0 : unpacked)),
            // The snapshot, and kubeadm's copy.
            (Path: "/var/lib/etcd", Needed: etcd),
            (Path: "/etc/kubernetes", Needed: Math.Max(0, etcd - MiBOf("copies"))),
        };
        var tightest = writes
            .Where(n => n.Needed > 0 || n.Path == HostDirectories.Root)
            .GroupBy(n => NodeRules.DiskOf(facts, n.Path))
            .Select(g => (g.Key.Free, Needed: g.Sum(n => n.Needed), g.First().Path, HasImages: g.Any(n => n.Path == images)))
            .MinBy(d => d.Free - d.Needed);
        var found = UpgradeChecks.Disk.Found(UpgradesMessages.DiskFree(tightest.Free), UpgradesMessages.DiskFree(tightest.Needed));
        var fix = UpgradesMessages.FreeDisk(tightest.Path, tightest.HasImages && reserve > 0 ? threshold : null);
        return tightest.Free >= tightest.Needed ? found : found.Fails(fix);

        static long RoundedUp(long bytes) => (bytes + MiB - 1) / MiB;

        long MiBOf(string key) => HostAnswer.NumberOrZero(key, used[key].FirstOrDefault() ?? "", MaxKiB) / 1024;
    }
}
