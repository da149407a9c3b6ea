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
internal sealed record RuntimeCheck() : PreflightCheck("runtime")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);
        if (subject.Registries is { IsOfRuntime: false } conflict)
        {
            return Found(RegistryMessages.Conflict).Fails(conflict.Text);
        }

        if (subject.Facts.Runtimes.FirstOrDefault(r => r.Program == runtime.Program) is { } installed)
        {
            return JudgeInstalled(subject, runtime, installed);
        }

        return subject.Facts.Commands.Contains(runtime.Program)
            ? Found(runtime.Name).Warns(PreflightMessages.RuntimeInstalled(runtime))
            : JudgePackaged(subject, runtime);
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        facts.Runtimes.SelectMany(installed =>
            ContainerRuntimes
                .All.Where(r => r.Program == installed.Program)
                .SelectMany(r => Possible([.. Enum.GetValues<CgroupDriver>().Select(d => r.Adapt(installed, d)), r.SetAside]))
        );

    private Finding JudgeInstalled(PreflightSubject subject, IContainerRuntime runtime, InstalledRuntime installed)
    {
        var package = subject.Package.Manifest;
        var driver = subject.Request.Existing?.CgroupDriver
            ?? ContainerRuntimes.DriverFor(package.Runtime, [subject.Facts, .. subject.Others.Select(o => o.Facts).OfType<HostFacts>()]);
        var replacement = JudgePackaged(subject, runtime).Blocks ? null : runtime.SetAside;
        if (runtime.WhyUnfit(installed, package.Version, driver) is not { } why)
        {
            if (subject.Registries is { } conflict)
            {
                return Found(RegistryMessages.Conflict)
                    .Fails(conflict.Text)
                    .Offers(Possible([package.Runtime == RuntimeKind.Docker ? null : runtime.Adapt(installed, driver), replacement]));
            }

            var measured = $"{runtime.Name} {installed.Version}".TrimEnd();
            return package.Runtime == RuntimeKind.Docker
                ? Found(measured).Warns(PreflightMessages.UnusedImagesDeleted)
                : Found(measured).Offers(Possible([replacement])) with
                {
                    Fix = replacement is null ? null : PreflightMessages.RuntimeUsed(runtime),
                };
        }

        var commands = Possible([runtime.IsUsable(installed, package.Version) ? runtime.Adapt(installed, driver) : null, replacement]);
        var advice = PreflightMessages.RuntimeUnfit(runtime, why, runtime.Advice(package.Version, driver));
        return Found(runtime.Name + " " + why)
            .Fails(commands.Count == 0 ? advice : advice + " " + PreflightMessages.RuntimeKept)
            .Offers(commands);
    }

    // Whether the host can have the package's runtime.
    private Finding JudgePackaged(PreflightSubject subject, IContainerRuntime runtime)
    {
        var package = subject.Package.Manifest;
        if (!runtime.IsUsable(new(runtime.Program, package.ContainerdVersion ?? "", ""), package.Version))
        {
            var release = package.Version.Release;
            return Found($"{runtime.Name} {package.ContainerdVersion}")
                .Fails(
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
            return Found("cgroup v2").Fails(PreflightMessages.ContainerdNeedsCgroupV1(version));
        }

        if (package.Runtime == RuntimeKind.Docker)
        {
            if (subject.Facts.CgroupVersion == 2)
            {
                return Found("cgroup v2").Fails(PreflightMessages.DockerNeedsCgroupV1);
            }

            if (others.Count > 0)
            {
                return Found(others[0].Name).Fails(PreflightMessages.DockerWouldReplace(others[0]));
            }
        }

        return others.Count == 0
            ? Found(PreflightMessages.None)
            : Found(others[0].Name).Warns(PreflightMessages.OtherRuntimeInstalled(others[0], runtime));
    }

    private static IReadOnlyList<HostFix> Possible(IEnumerable<HostFix?> fixes) => [.. fixes.OfType<HostFix>()];
}
