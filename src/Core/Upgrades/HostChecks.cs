using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The gates that each host must pass before an upgrade.</summary>
internal static partial class HostGates
{
    private const string FactsKey = "facts",
        FlagsKey = "kubelet-flags",
        CertificatesKey = "certificates",
        DiskKey = "used-disk";

    private const string DefaultImageThreshold = "85";
    private const int MaximumFlagLength = 1024;
    private const int ShownItems = 100;
    private const long MiB = 1 << 20;
    private const long MaximumKiB = 1L << 50;

    private static readonly TimeSpan Soon = TimeSpan.FromDays(30);

    /// <summary>The commands that read a host.</summary>
    public static IReadOnlyList<PlannedCommand> Commands(PlanInput input) =>
        [
            PlannedCommand.Read(FactsKey, HostFactsScript.Command.Summary, HostFactsScript.Command.Script),
            PlannedCommand.Read(
                FlagsKey,
                UpgradesMessages.ReadKubeletFlags,
                ShellScript.Text("kubelet-flags", ("MARK", ContainerRuntimes.Of(input.Spec).Mark()))
            ),
            PlannedCommand.Read(CertificatesKey, UpgradesMessages.ReadCertificates, CertificateScript.Text),
            PlannedCommand.Read(
                DiskKey,
                UpgradesMessages.ReadUsedDisk,
                ShellScript.Text(
                    "used-disk",
                    ("MISSING", ContainerRuntimes.Of(input.Spec).MissingFunction(input.Package.Manifest)),
                    ("UNPACKED", HostDirectories.IsUnpacked(input.Package))
                )
            ),
        ];

    /// <summary>Reads a host and checks every gate.</summary>
    /// <param name="input">The cluster in its new version, and its package.</param>
    /// <param name="member">The host.</param>
    /// <param name="read">Runs <see cref="Commands"/> on the host.</param>
    /// <param name="now">The current time.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="HostException">The host does not respond, or its output is invalid.</exception>
    public static async Task<IReadOnlyList<GateFinding>> CheckAsync(
        PlanInput input,
        ClusterMember member,
        GateReader read,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var result = await read(FactsKey, cancellationToken);
        var facts = HostFactsScript.Parse(member.HostName, result, now).Clean(result.Redactor);
        var flags = await read(FlagsKey, cancellationToken);
        var lines = HostAnswer.Read(member.HostName, UpgradesMessages.KubeletFlags, flags.Output, HostAnswer.Lines);
        var certificates = CertificateScript.Parse(member, await read(CertificatesKey, cancellationToken));
        var used = (await read(DiskKey, cancellationToken)).Output;
        return
        [
            .. OfKernel(input.Spec.Version, facts),
            OfCgroup(input.Spec, facts),
            OfRuntime(input, facts, lines["runtime"].Contains("ours")),
            HostAnswer.Read(member.HostName, UpgradesMessages.KubeletFlags, () => OfFlags(input.Spec.Version, lines["flag"])),
            HostAnswer.Read(member.HostName, UpgradesMessages.UsedDisk, used, output => OfDisk(input, facts, HostAnswer.Lines(output))),
            OfCertificates(certificates, now),
        ];
    }

    // Only a warning, because no other way leads to the versions that accept the kernel again.
    private static IEnumerable<GateFinding> OfKernel(KubernetesVersion version, HostFacts facts)
    {
        if (version.Release.OldestKernel is { } oldest)
        {
            yield return new(Gates.Kernel, $"Linux {facts.Kernel}")
            {
                Limit = $"Linux {oldest}",
                Fix = facts.HasKernelBefore(oldest) ? UpgradesMessages.KernelTooOldToJoin(version, oldest) : null,
            };
        }
    }

    private static GateFinding OfCgroup(ClusterSpec spec, HostFacts facts)
    {
        var version = spec.Version;
        var needsV2 = version.Release.Cgroups is CgroupSupport.V1IfAllowed or CgroupSupport.OnlyV2;
        var found = new GateFinding(Gates.Cgroup, $"v{facts.CgroupVersion}") { Limit = needsV2 ? "v2" : null };
        return (facts.CgroupVersion, version.Release.Cgroups) switch
        {
            (2, _) or (_, CgroupSupport.OnlyV1 or CgroupSupport.Both) => found,
            (_, CgroupSupport.V1IfAllowed) when spec.AllowsCgroupV1 => found with { Fix = UpgradesMessages.CgroupV1Allowed },
            (_, CgroupSupport.V1IfAllowed) => found with { Blocks = true, Fix = UpgradesMessages.CgroupV1NotAllowed(version) },
            _ => found with { Blocks = true, Fix = UpgradesMessages.CgroupV1(version) },
        };
    }

    private static GateFinding OfRuntime(PlanInput input, HostFacts facts, bool isOurs)
    {
        var (spec, release) = (input.Spec, input.Spec.Version.Release);
        var runtime = ContainerRuntimes.Of(spec);
        var installed = facts.Runtimes.FirstOrDefault(r => r.Program == runtime.Program);
        var found = new GateFinding(Gates.Runtime, installed is null ? "none" : $"{runtime.Name} {installed.Version}".TrimEnd())
        {
            Limit =
                spec.Runtime == RuntimeKind.Containerd
                    ? RuntimeMessages.UsableContainerd(release.OldestContainerd, release.FirstUnusableContainerd)
                    : null,
        };
        if (spec.Runtime == RuntimeKind.Docker && !release.HasDockershim)
        {
            return found with { Blocks = true, Fix = UpgradesMessages.DockerNotSupported(spec.Version) };
        }

        if (installed is null)
        {
            return found with { Blocks = true, Fix = UpgradesMessages.RuntimeMissing(runtime.Name) };
        }

        if (runtime.WhyUnfit(installed, spec.Version, spec.CgroupDriver) is not { } why)
        {
            return found;
        }

        // While the node is drained, the panel replaces a containerd that it has installed.
        var offered = input.Package.Manifest.ContainerdVersion;
        return isOurs && runtime.WhyUnfit(installed with { Version = offered ?? "" }, spec.Version, spec.CgroupDriver) is null
            ? found with
            {
                Measured = UpgradesMessages.RuntimeReplaced(found.Measured, offered),
            }
            : found with
            {
                Blocks = true,
                Fix = UpgradesMessages.RuntimeUnfit(why, runtime.Advice(spec.Version, spec.CgroupDriver)),
            };
    }

    /// <summary>The new kubelet has all flags and feature gates that somebody has added. Each flag follows the name of its file.</summary>
    /// <exception cref="FormatException">A flag is impossible.</exception>
    internal static GateFinding OfFlags(KubernetesVersion version, IEnumerable<string> flags)
    {
        var release = version.Release;
        List<string> removed = [];
        foreach (var line in flags)
        {
            var match = FlagPattern().Match(HostAnswer.Text(UpgradesMessages.KubeletFlag, line, MaximumFlagLength));
            var (file, value) = (match.Groups["file"].Value, match.Groups["value"].Value);
            // kubelet takes an underscore for a hyphen.
            var name = match.Groups["name"].Value.Replace('_', '-');
            if (release.HasRemovedFlag(name))
            {
                removed.Add($"{file}: --{name}");
            }

            if (name == "feature-gates")
            {
                removed.AddRange(
                    value.Split(',').Select(g => g.Split('=')[0]).Where(release.HasRemovedGate).Select(g => $"{file}: --{name}={g}")
                );
            }
        }

        return removed.Count == 0
            ? new(Gates.KubeletFlags, UpgradesMessages.NoneRemoved)
            : new(Gates.KubeletFlags, UpgradesMessages.Removed(removed.Count))
            {
                Blocks = true,
                Fix = UpgradesMessages.RemoveKubeletFlags(version),
                Items = [.. removed.Distinct().Take(ShownItems)],
            };
    }

    /// <summary>The disks have room for what the upgrade writes.</summary>
    /// <exception cref="FormatException">A size is impossible.</exception>
    internal static GateFinding OfDisk(PlanInput input, HostFacts facts, ILookup<string, string> used)
    {
        if (used["mounted"].Contains("noexec"))
        {
            return new(Gates.Disk, "noexec") { Blocks = true, Fix = UpgradesMessages.AllowPrograms(HostDirectories.Root) };
        }

        // The host has the archive and the files at the same time. The container runtime stores the images again.
        var unpacked = RoundedUp(input.Package.Manifest.UnpackedSize);
        var etcd = MiBOf("etcd");
        // No pod uses the new images yet, so kubelet deletes them on a disk that is fuller than this.
        var threshold = HostAnswer.NumberOrZero("threshold", used["threshold"].FirstOrDefault() ?? DefaultImageThreshold, 100);
        var images = ContainerRuntimes.Of(input.Spec).Data;
        var reserve = facts.SizeMiB.GetValueOrDefault(images) * (100 - threshold) / 100;
        var tightest = new[]
        {
            (Path: HostDirectories.Root, Needed: used.Contains("package") ? 0 : RoundedUp(input.Package.Size) + unpacked),
            (Path: images, Needed: reserve + (used.Contains("images") ? 0 : unpacked)),
            // The snapshot, and kubeadm's copy.
            (Path: "/var/lib/etcd", Needed: etcd),
            (Path: "/etc/kubernetes", Needed: Math.Max(0, etcd - MiBOf("copies"))),
        }
            .Where(n => n.Needed > 0 || n.Path == HostDirectories.Root)
            // Directories with equal numbers are on the same disk.
            .GroupBy(n => (Free: facts.FreeMiB.GetValueOrDefault(n.Path), Size: facts.SizeMiB.GetValueOrDefault(n.Path)))
            .Select(g => (g.Key.Free, Needed: g.Sum(n => n.Needed), g.First().Path, HasImages: g.Any(n => n.Path == images)))
            .MinBy(d => d.Free - d.Needed);
        var found = new GateFinding(Gates.Disk, UpgradesMessages.DiskFree(tightest.Free))
        {
            Limit = UpgradesMessages.DiskFree(tightest.Needed),
        };
        var fix = UpgradesMessages.FreeDisk(tightest.Path, tightest.HasImages && reserve > 0 ? threshold : null);
        return tightest.Free >= tightest.Needed ? found : found with { Blocks = true, Fix = fix };

        static long RoundedUp(long bytes) => (bytes + MiB - 1) / MiB;

        long MiBOf(string key) => HostAnswer.NumberOrZero(key, used[key].FirstOrDefault() ?? "", MaximumKiB) / 1024;
    }

    private static GateFinding OfCertificates(IReadOnlyList<NodeCertificate> certificates, DateTimeOffset now)
    {
        var nearest = certificates.MinBy(c => c.Ends);
        if (nearest is null)
        {
            return new(Gates.Certificates, "none");
        }

        var found = new GateFinding(Gates.Certificates, UpgradesMessages.ValidUntil(nearest.Ends)) { Limit = UpgradesMessages.Days(Soon) };
        var ending = certificates.Where(c => c.Ends - now < Soon).ToList();
        return ending.Count == 0
            ? found
            : found with
            {
                Blocks = nearest.Ends < now,
                Fix = UpgradesMessages.RenewCertificates,
                Items = [.. ending.Select(c => c.File).Distinct()],
            };
    }

    [GeneratedRegex(@"^(?<file>\S+) --(?<name>[a-z][a-z0-9_-]*)[= ]*(?<value>.*)\z", RegexOptions.CultureInvariant)]
    private static partial Regex FlagPattern();
}
