using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The checks that each host must pass before an upgrade.</summary>
internal static class HostChecks
{
    private const int MaxFlagLength = 1024;
    private const int ShownItems = 100;

    private static readonly ReadCommand ReadFacts = new("facts");
    private static readonly ReadCommand ReadFlags = new("kubelet-flags");
    private static readonly ReadCommand ReadCertificates = new("certificates");
    private static readonly ReadCommand ReadUsedDisk = new("used-disk");

    private static readonly TimeSpan Soon = TimeSpan.FromDays(30);

    /// <summary>The commands that read a host.</summary>
    public static IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember member) =>
        [
            ReadFacts.Plan(HostFactsScript.Command.Summary, HostFactsScript.Command.Script),
            ReadFlags.Plan(
                UpgradesMessages.ReadKubeletFlags,
                ShellScript.Text("kubelet-flags", ("MARK", ContainerRuntimes.Of(input.Spec).Mark()))
            ),
            ReadCertificates.Plan(UpgradesMessages.ReadCertificates, CertificateScript.Text),
            ReadUsedDisk.Plan(
                UpgradesMessages.ReadUsedDisk,
                ShellScript.Text(
                    "used-disk",
                    ("MISSING", ContainerRuntimes.Of(input.Spec).MissingFunction(PackageImages.For(input.Package.Manifest, member.Role))),
                    ("UNPACKED", PackageOnHost.IsUnpacked(input.Package))
                )
            ),
        ];

    /// <summary>Reads a host and runs every check.</summary>
    /// <param name="input">The cluster in its new version, and its package.</param>
    /// <param name="read">Runs <see cref="Commands"/> on the host.</param>
    /// <param name="now">The current time.</param>
    /// <exception cref="HostException">The host does not respond, or its output is invalid.</exception>
    public static async Task<IReadOnlyList<Finding>> CheckAsync(PlanInput input, ClusterMember member, CheckReader read, DateTimeOffset now)
    {
        var result = await read(ReadFacts);
        var facts = HostFactsScript.Parse(member.HostName, result, now).Clean(result.Redactor);
        var flags = await read(ReadFlags);
        var lines = HostAnswer.Read(member.HostName, UpgradesMessages.KubeletFlags, flags.Output, HostAnswer.Lines);
        var certificates = CertificateScript.Parse(member, await read(ReadCertificates));
        var used = (await read(ReadUsedDisk)).Output;
        return
        [
            .. CheckKernel(input.Spec.Version, facts),
            CheckCgroup(input.Spec, facts),
            CheckRuntime(input, facts, lines["runtime"].Contains("ours")),
            HostAnswer.Read(member.HostName, UpgradesMessages.KubeletFlags, () => CheckFlags(input.Spec.Version, lines["flag"])),
            HostAnswer.Read(member.HostName, UpgradesMessages.UsedDisk, used, output =>
                DiskSpaceCheck.Of(input, facts, HostAnswer.Lines(output))
            ),
            CheckCertificates(certificates, now),
        ];
    }

    // Only a warning, because no other way leads to the versions that accept the kernel again.
    private static IEnumerable<Finding> CheckKernel(KubernetesVersion version, HostFacts facts)
    {
        if (version.Release.OldestKernel is { } oldest)
        {
            var found = UpgradeChecks.Kernel.Found($"Linux {facts.Kernel}", $"Linux {oldest}");
            yield return NodeRules.MissingKernel(facts, version) is null
                ? found
                : found.Warns(UpgradesMessages.KernelTooOldToJoin(version, oldest));
        }
    }

    private static Finding CheckCgroup(ClusterSpec spec, HostFacts facts)
    {
        var version = spec.Version;
        var needsV2 = version.Release.Cgroups is CgroupSupport.V1IfAllowed or CgroupSupport.OnlyV2;
        var found = UpgradeChecks.Cgroup.Found($"v{facts.CgroupVersion}", needsV2 ? "v2" : null);
        var advice = (UpgradesMessages.CgroupV1Allowed, UpgradesMessages.CgroupV1NotAllowed(version), UpgradesMessages.CgroupV1(version));
        return facts.CgroupVersion == 2 ? found : NodeRules.CgroupV1(found, version, spec.AllowsCgroupV1, advice);
    }

    private static Finding CheckRuntime(PlanInput input, HostFacts facts, bool isOurs)
    {
        var (spec, release) = (input.Spec, input.Spec.Version.Release);
        var runtime = ContainerRuntimes.Of(spec);
        var installed = facts.Runtimes.FirstOrDefault(r => r.Program == runtime.Program);
        var found = UpgradeChecks.Runtime.Found(
            installed is null ? UpgradesMessages.None : $"{runtime.Name} {installed.Version}".TrimEnd(),
            spec.Runtime == RuntimeKind.Containerd
                ? RuntimeMessages.UsableContainerd(release.OldestContainerd, release.FirstUnusableContainerd)
                : null
        );
        if (spec.Runtime == RuntimeKind.Docker && !release.HasDockershim)
        {
            return found.Fails(UpgradesMessages.DockerNotSupported(spec.Version));
        }

        if (installed is null)
        {
            return found.Fails(UpgradesMessages.RuntimeMissing(runtime.Name));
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
            : found.Fails(UpgradesMessages.RuntimeUnfit(why, runtime.Advice(spec.Version, spec.CgroupDriver)));
    }

    /// <summary>The new kubelet has all flags and feature gates that somebody has added. Each flag follows the name of its file.</summary>
    /// <exception cref="FormatException">A flag is impossible.</exception>
    internal static Finding CheckFlags(KubernetesVersion version, IEnumerable<string> flags)
    {
        var removed = flags
            .Select(line => HostAnswer.Text(UpgradesMessages.KubeletFlag, line, MaxFlagLength).Split(' ', 2))
            .SelectMany(words => KubeletFlags.Removed(words[^1], version).Select(flag => $"{words[0]}: {flag}"))
            .ToList();
        return removed.Count == 0
            ? UpgradeChecks.KubeletFlags.Found(UpgradesMessages.None)
            : UpgradeChecks
                .KubeletFlags.Found(UpgradesMessages.Removed(removed.Count))
                .Fails(UpgradesMessages.RemoveKubeletFlags(version))
                .Affects(removed.Distinct().Take(ShownItems));
    }

    private static Finding CheckCertificates(IReadOnlyList<NodeCertificate> certificates, DateTimeOffset now)
    {
        var nearest = certificates.MinBy(c => c.Ends);
        if (nearest is null)
        {
            return UpgradeChecks.Certificates.Found(UpgradesMessages.None);
        }

        var found = UpgradeChecks.Certificates.Found(UpgradesMessages.ValidUntil(nearest.Ends), UpgradesMessages.Days(Soon));
        var ending = certificates.Where(c => c.Ends - now < Soon).ToList();
        return ending.Count == 0
            ? found
            : found.FailsOrWarns(nearest.Ends < now, UpgradesMessages.RenewCertificates).Affects(ending.Select(c => c.File).Distinct());
    }
}
