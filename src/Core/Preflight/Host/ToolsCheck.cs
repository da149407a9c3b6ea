using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has the commands that the panel's scripts and kubeadm's preflight use.</summary>
internal sealed record ToolsCheck() : PreflightCheck("tools")
{
    private static readonly string[] NeededByPanel =
    [
        "awk",
        "curl",
        "flock",
        "ip",
        "modprobe",
        "sha256sum",
        "ss",
        "stdbuf",
        "systemd-run",
        "tar",
    ];

    // Debian's names, where they differ from the command's.
    private static readonly Dictionary<string, string> Packages = new(StringComparer.Ordinal)
    {
        ["awk"] = "mawk",
        ["cp"] = "coreutils",
        ["flock"] = "util-linux",
        ["ip"] = "iproute2",
        ["losetup"] = "mount",
        ["modprobe"] = "kmod",
        ["nsenter"] = "util-linux",
        ["sha256sum"] = "coreutils",
        ["ss"] = "iproute2",
        ["stdbuf"] = "coreutils",
        ["systemd-run"] = "systemd",
    };

    // Commands that are first used after the package's binaries were installed, so the package can contain them.
    private static readonly string[] PossiblyInPackage = ["conntrack", "curl"];

    // Not those that a fix needs itself, or that cleaning a host needs after it has undone the fixes.
    private static readonly string[] Installable = ["conntrack", "curl", "iptables", "tar"];

    public override Finding Judge(PreflightSubject subject)
    {
        var absent = NeededByPanel
            .Union(subject.Package.Manifest.Version.Release.HostCommands)
            .Union(NeededByLoadBalancer(subject))
            .Except(subject.Facts.Commands)
            .Order(StringComparer.Ordinal)
            .ToList();
        var fromPackage = absent.Intersect(PossiblyInPackage).Intersect(subject.Package.Manifest.Binaries).ToList();
        var missing = absent.Except(fromPackage).ToList();
        if (missing.Count == 0 && !subject.Facts.Commands.Intersect(["iptables", "nft"]).Any())
        {
            return Found("iptables, nft")
                .Warns(PreflightMessages.RulesWouldStay)
                .Offers(DistributionPackages.Install(subject.Facts, ["iptables"]));
        }

        if (missing.Count == 0 && subject.Facts.Commands.Except(subject.Host.Facts?.Commands ?? []).ToList() is [_, ..] fromPanel)
        {
            return Found(ToolMessages.FromPanel(fromPanel));
        }

        if (missing.Count == 0)
        {
            return Found(fromPackage.Count == 0 ? PreflightMessages.AllInstalled : PreflightMessages.ToolsInPackage(fromPackage));
        }

        var advice = PreflightMessages.ToolsMissing(
            missing.Select(c => Packages.GetValueOrDefault(c, c)).Distinct(),
            [.. missing.Intersect(PossiblyInPackage)]
        );
        return Found(string.Join(", ", missing))
            .Fails(missing.Intersect(HostTools.All).Any() ? ToolMessages.OrBuildTools(advice, subject.Facts) : advice)
            .Offers(DistributionPackages.Install(subject.Facts, [.. Installable.Intersect(missing)]));
    }

    // Every selection, because the request decides which are needed.
    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        Installable
            .Except(facts.Commands)
            .Aggregate<string, string[][]>(
                [
                    [],
                ],
                (selections, next) => [.. selections, .. selections.Select(s => s.Append(next).ToArray())]
            )
            .SelectMany(s => DistributionPackages.Install(facts, s));

    private static string[] NeededByLoadBalancer(PreflightSubject subject) =>
        subject.Role == NodeRole.Worker && subject.Facts.Choose(subject.Request, subject.Package) == LoadBalancerKind.Nftables
            ? ["conntrack"]
            : [];
}
