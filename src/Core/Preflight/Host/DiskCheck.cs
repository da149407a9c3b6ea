using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the free disk space for the unpacked package and its images, and that kubelet leaves them there.</summary>
internal sealed record DiskCheck() : PreflightCheck("disk")
{
    private const long ComfortableMiB = 10 * 1024;

    private const string Programs = "/usr/bin";

    // kubelet's defaults (evictionHard).
    private const string Pods = "/var/lib/kubelet";
    private const int LeastForPods = 10;
    private const int LeastForImages = 15;
    private const int LeastInodes = 5;

    public override Finding Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);
        var data = subject.DataDisk;
        if (data is { Obstacles: [_, ..] obstacles })
        {
            return Found(DataDirectoryMessages.Unusable).Fails(Message.Join(" ", obstacles));
        }

        // During unpacking, the host has the archive and the files. The container runtime then stores the images again.
        var package = (subject.Package.Size + subject.Package.Manifest.UnpackedSize) / 1048576;
        var images = subject.Package.Manifest.UnpackedSize / 1048576;
        var locations = new[] { ("/var/lib/clusterpanel", package), (runtime.Data, images), (Programs, images / 2) }
            .Select(r => (Path: r.Item1, Needed: r.Item2, DiskOf(r.Item1).Free))
            .ToList();
        var minimum = data?.FreeMiB ?? locations.Min(r => r.Free);
        var found = Found(PreflightMessages.DiskFree(minimum), PreflightMessages.DiskFree(ComfortableMiB));
        var full = locations.FirstOrDefault(r => r.Free < r.Needed);
        if (full.Path is not null)
        {
            return found.Fails(PreflightMessages.DiskTooSmall(Shown(full.Path), full.Needed));
        }

        if (data is null && subject.Facts.FreeInodes.TryGetValue(Pods, out var inodes) && inodes < LeastInodes)
        {
            return Found(PreflightMessages.InodesFree(inodes), found.Limit).Fails(PreflightMessages.InodesMissing(Pods, LeastInodes));
        }

        foreach (var (path, min) in new[] { (Pods, LeastForPods), (runtime.Data, LeastForImages) })
        {
            var disk = DiskOf(path);
            var left = disk.Free - locations.Where(l => DiskOf(l.Path) == disk).Sum(l => l.Needed);
            if (disk.Size > 0 && left * 100 < disk.Size * min)
            {
                return Found(PreflightMessages.DiskLeft(Math.Max(0, left * 100 / disk.Size)), found.Limit)
                    .Fails(PreflightMessages.DiskWouldBeFull(Shown(path), min));
            }
        }

        return data?.Warning is { } warning ? found.Warns(warning)
            : minimum < ComfortableMiB ? found.Warns(PreflightMessages.DiskTight)
            : found;

        bool IsMoved(string path) => data is not null && path != Programs;

        string Shown(string path) => IsMoved(path) ? subject.Request.Settings.DataDirectory! : path;

        (long Free, long Size) DiskOf(string path) => IsMoved(path) ? (data!.FreeMiB, data.SizeMiB) : NodeRules.DiskOf(subject.Facts, path);
    }
}
