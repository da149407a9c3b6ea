using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the free disk space for the unpacked package and its images, and that kubelet leaves them there.</summary>
internal sealed record DiskCheck() : PreflightCheck("disk")
{
    private const long ComfortableMiB = 10 * 1024;

    // kubelet's defaults (evictionHard).
    private const string Pods = "/var/lib/kubelet";
    private const int LeastForPods = 10;
    private const int LeastForImages = 15;
    private const int LeastInodes = 5;

    public override Finding Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);

        // During unpacking, the host has the archive and the files. The container runtime then stores the images again.
        var package = (subject.Package.Size + subject.Package.Manifest.UnpackedSize) / 1048576;
        var images = subject.Package.Manifest.UnpackedSize / 1048576;
        var locations = new[] { ("/var/lib/clusterpanel", package), (runtime.Data, images), ("/usr/bin", images / 2) }
            .Select(r => (Path: r.Item1, Needed: r.Item2, Free: subject.Facts.FreeMiB.GetValueOrDefault(r.Item1)))
            .ToList();
        var minimum = locations.Min(r => r.Free);
        var found = Found(PreflightMessages.DiskFree(minimum), PreflightMessages.DiskFree(ComfortableMiB));
        var full = locations.FirstOrDefault(r => r.Free < r.Needed);
        if (full.Path is not null)
        {
            return found.Fails(PreflightMessages.DiskTooSmall(full.Path, full.Needed));
        }

        if (subject.Facts.FreeInodes.TryGetValue(Pods, out var inodes) && inodes < LeastInodes)
        {
            return Found(PreflightMessages.InodesFree(inodes), found.Limit).Fails(PreflightMessages.InodesMissing(Pods, LeastInodes));
        }

        foreach (var (path, least) in new[] { (Pods, LeastForPods), (runtime.Data, LeastForImages) })
        {
            var disk = NodeRules.DiskOf(subject.Facts, path);
            var left = disk.Free - locations.Where(l => NodeRules.DiskOf(subject.Facts, l.Path) == disk).Sum(l => l.Needed);
            if (disk.Size > 0 && left * 100 < disk.Size * least)
            {
                return Found(PreflightMessages.DiskLeft(Math.Max(0, left * 100 / disk.Size)), found.Limit)
                    .Fails(PreflightMessages.DiskWouldBeFull(path, least));
            }
        }

        return minimum < ComfortableMiB ? found.Warns(PreflightMessages.DiskTight) : found;
    }
}
