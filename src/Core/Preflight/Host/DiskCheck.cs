using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the free disk space for the unpacked package and its images, and that kubelet leaves them there.</summary>
internal sealed class DiskCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Disk;

    public Message Title => PreflightMessages.DiskCheckTitle;

    private const long ComfortableMiB = 10 * 1024;

    // kubelet's defaults (evictionHard).
    private const string Pods = "/var/lib/kubelet";
    private const int LeastForPods = 10;
    private const int LeastForImages = 15;
    private const int LeastInodes = 5;

    public Message Limit(PreflightSubject subject) => PreflightMessages.DiskFree(ComfortableMiB);

    public CheckResult Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);

        // During unpacking, the host has the archive and the files. The container runtime then stores the images again.
        var package = (subject.Package.Size + subject.Package.Manifest.UnpackedSize) / 1048576;
        var images = subject.Package.Manifest.UnpackedSize / 1048576;
        var locations = new[] { ("/var/lib/clusterpanel", package), (runtime.Data, images), ("/usr/bin", images / 2) }
            .Select(r => (Path: r.Item1, Needed: r.Item2, Free: subject.Facts.FreeMiB.GetValueOrDefault(r.Item1)))
            .ToList();
        var minimum = locations.Min(r => r.Free);
        var measured = PreflightMessages.DiskFree(minimum);
        var full = locations.FirstOrDefault(r => r.Free < r.Needed);
        if (full.Path is not null)
        {
            return new(Verdict.Failed, measured, PreflightMessages.DiskTooSmall(full.Path, full.Needed));
        }

        if (subject.Facts.FreeInodes.TryGetValue(Pods, out var inodes) && inodes < LeastInodes)
        {
            return new(Verdict.Failed, PreflightMessages.InodesFree(inodes), PreflightMessages.InodesMissing(Pods, LeastInodes));
        }

        foreach (var (path, least) in new[] { (Pods, LeastForPods), (runtime.Data, LeastForImages) })
        {
            // Directories with equal numbers are on the same disk.
            var disk = DiskOf(subject.Facts, path);
            var left = disk.Free - locations.Where(l => DiskOf(subject.Facts, l.Path) == disk).Sum(l => l.Needed);
            if (disk.Size > 0 && left * 100 < disk.Size * least)
            {
                return new(
                    Verdict.Failed,
                    PreflightMessages.DiskLeft(Math.Max(0, left * 100 / disk.Size)),
                    PreflightMessages.DiskWouldBeFull(path, least)
                );
            }
        }

        return minimum < ComfortableMiB ? new(Verdict.Warning, measured, PreflightMessages.DiskTight) : new(Verdict.Ok, measured);
    }

    private static (long Free, long Size) DiskOf(HostFacts facts, string path) =>
        (facts.FreeMiB.GetValueOrDefault(path), facts.SizeMiB.GetValueOrDefault(path));
}
