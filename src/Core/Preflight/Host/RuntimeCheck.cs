using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that kubelet can use a container runtime that the host has, and that no other conflicts with the package's. Users choose whether
/// the deployment uses their runtime as it is, with other settings, or the package's instead.
/// </summary>
internal sealed class RuntimeCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Runtime;

    public Message Title => PreflightMessages.RuntimeCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);
        if (subject.Facts.Runtimes.FirstOrDefault(r => r.Program == runtime.Program) is { } installed)
        {
            return JudgeInstalled(subject, runtime, installed);
        }

        return subject.Facts.Commands.Contains(runtime.Program)
            ? new(Verdict.Warning, runtime.Name, PreflightMessages.RuntimeInstalled(runtime))
            : JudgePackaged(subject, runtime);
    }

    public IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        facts.Runtimes.SelectMany(installed =>
            ContainerRuntimes
                .All.Where(r => r.Program == installed.Program)
                .SelectMany(r => Offer([.. Enum.GetValues<CgroupDriver>().Select(d => r.Adapt(installed, d)), r.SetAside]))
        );

    private static CheckResult JudgeInstalled(PreflightSubject subject, IContainerRuntime runtime, InstalledRuntime installed)
    {
        var package = subject.Package.Manifest;
        var driver = subject.Request.Existing?.CgroupDriver
            ?? ContainerRuntimes.DriverFor(package.Runtime, [subject.Facts, .. subject.Others.Select(o => o.Facts).OfType<HostFacts>()]);
        var replacement = JudgePackaged(subject, runtime).Verdict == Verdict.Failed ? null : runtime.SetAside;
        if (runtime.WhyUnfit(installed, package.Version, driver) is not { } why)
        {
            var measured = $"{runtime.Name} {installed.Version}".TrimEnd();
            return package.Runtime == RuntimeKind.Docker
                ? new(Verdict.Warning, measured, PreflightMessages.UnusedImagesDeleted)
                : new(Verdict.Ok, measured, replacement is null ? null : PreflightMessages.RuntimeUsed(runtime))
                {
                    Commands = Offer([replacement]),
                };
        }

        var commands = Offer([runtime.IsUsable(installed, package.Version) ? runtime.Adapt(installed, driver) : null, replacement]);
        var advice = PreflightMessages.RuntimeUnfit(runtime, why, runtime.Advice(package.Version, driver));
        return new(Verdict.Failed, runtime.Name + " " + why, commands.Count == 0 ? advice : advice + " " + PreflightMessages.RuntimeKept)
        {
            Commands = commands,
        };
    }

    // Whether the host can have the package's runtime.
    private static CheckResult JudgePackaged(PreflightSubject subject, IContainerRuntime runtime)
    {
        var package = subject.Package.Manifest;
        if (!runtime.IsUsable(new(runtime.Program, package.ContainerdVersion ?? "", ""), package.Version))
        {
            var release = package.Version.Release;
            return new(
                Verdict.Failed,
                $"{runtime.Name} {package.ContainerdVersion}",
                PreflightMessages.PackagedContainerdUnusable(
                    package,
                    RuntimeMessages.UsableContainerd(release.OldestContainerd, release.FirstUnusableContainerd)
                )
            );
        }

        var others = ContainerRuntimes.All.Where(r => r != runtime && subject.Facts.Commands.Contains(r.Program)).ToList();
        if (
            subject.Facts.CgroupVersion == 2
            && package.ContainerdVersion is { } version
            && version.StartsWith("1.3.", StringComparison.Ordinal)
        )
        {
            return new(Verdict.Failed, "cgroup v2", PreflightMessages.ContainerdNeedsCgroupV1(version));
        }

        if (package.Runtime == RuntimeKind.Docker)
        {
            if (subject.Facts.CgroupVersion == 2)
            {
                return new(Verdict.Failed, "cgroup v2", PreflightMessages.DockerNeedsCgroupV1);
            }

            if (others.Count > 0)
            {
                return new(Verdict.Failed, others[0].Name, PreflightMessages.DockerWouldReplace(others[0]));
            }
        }

        return others.Count == 0
            ? new(Verdict.Ok, "none")
            : new(Verdict.Warning, others[0].Name, PreflightMessages.OtherRuntimeInstalled(others[0], runtime));
    }

    private static IReadOnlyList<HostFix> Offer(IEnumerable<HostFix?> fixes) => [.. fixes.OfType<HostFix>()];
}
