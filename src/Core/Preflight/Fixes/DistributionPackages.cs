using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>Fixes that install missing commands from the repositories that a host has.</summary>
internal static class DistributionPackages
{
    private static readonly (string Program, string Arguments)[] RpmManagers =
    [
        ("dnf", "-y --setopt=install_weak_deps=False install"),
        ("yum", "-y install"),
        ("zypper", "--non-interactive install --no-recommends"),
    ];

    /// <summary>The fix that installs all these commands. Empty without a command, or if the host has no known package manager.</summary>
    public static IReadOnlyList<HostFix> Install(HostFacts facts, params IReadOnlyList<string> commands)
    {
        // SUSE has an apt-get too, which calls zypper.
        var isDebian = facts.Commands.Contains("apt-get") && facts.Commands.Contains("dpkg");
        var (program, arguments) = RpmManagers.FirstOrDefault(m => facts.Commands.Contains(m.Program));
        if (commands.Count == 0 || (!isDebian && program is null))
        {
            return [];
        }

        (string, object) name = ("NAME", string.Join('-', commands));
        (string, object)[] what =
        [
            name,
            ("COMMANDS", string.Join(' ', commands)),
            ("PACKAGES", string.Join(' ', commands.Select(c => PackageOf(c, isDebian)))),
        ];
        return
        [
            isDebian
                ? new(ShellScript.Text("install-debs", what), ShellScript.Text("remove-debs", name))
                : new(
                    ShellScript.Text("install-rpms", [.. what, ("INSTALL", $"{program} {arguments}")]),
                    ShellScript.Text("remove-rpms", name)
                ),
        ];
    }

    private static string PackageOf(string command, bool isDebian) =>
        command switch
        {
            "conntrack" when !isDebian => "conntrack-tools",
            "nft" => "nftables",
            _ => command,
        };
}
