using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Scripts that read a cluster's health, and the parsers of their output.</summary>
internal static class HostsHealthScript
{
    /// <summary>Script for all members: systemd units, the panel's lines in the hosts file, and the load balancer of a worker.</summary>
    public static string Node(ClusterSpec spec, ClusterMember member, ClusterView? last = null) =>
        ShellScript.Text(
            "node-health",
            ("DATA_DISK", PartProbes.DataDiskScript(spec, member)),
            ("HAS_JOINED", StartNodeServices.HasJoined),
            ("UNITS", string.Join(' ', Units(spec, member))),
            (
                "OF_ITS_ROLE",
                (
                    member.Role == NodeRole.ControlPlane ? ApiServer
                    : spec.HasLoadBalancer(member) ? LoadBalancer
                    : ""
                ) + string.Concat(SharedBy(spec, member).Select(ip => "\n" + OfAddress(ip, spec, member)))
            ),
            ("PARTS", PartProbes.Script(spec, member, last)),
            ("PODS", PodProbes.Script(spec, member, last)),
            ("EXITS", ProgramExits.Script(spec, member)),
            ("INSTALLED", spec.Adopted is null ? InstalledOnNode.Script : ""),
            ("PUT_ASIDE", HostDirectories.PutAside),
            ("READ_LINES", HostsFile.Read)
        );

    private static string OfAddress(SharedIp ip, ClusterSpec spec, ClusterMember member) =>
        ShellScript.Text("floating-ip-health", ("NAME", ip.Name), ("ADDRESS", ip.AddressIn(spec)!), ("OWN", member.Address));

    private static string LoadBalancer { get; } =
        ShellScript.Text(
            "load-balancer-health",
            ("HASHES", string.Join('|', [ApiLoadBalancer.ScriptHash, .. EarlierBalancerScripts.Hashes])),
            ("SCRIPT", ApiLoadBalancer.ScriptPath),
            ("CA_IS_THE_CLUSTERS", ApiLoadBalancer.CaIsTheClusters)
        );

    private static string ApiServer { get; } = ShellScript.Text("api-server-health", ("ACCESS_IS_MISSING", KubeletAccess.IsMissing));

    private const int MaxWordLength = 64;
    private const int MaxMasters = 100;
    private const long LastSecond = 253_402_300_799;

    // Pages subtract durations from the current time, which fails before the year 1.
    private const long CenturySeconds = 3_155_760_000;

    /// <summary>Parses the output of <see cref="Node"/>.</summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static NodeReading ParseNode(ClusterSpec spec, ClusterMember member, string output) =>
        HostAnswer.Read(member.HostName, MonitoringMessages.NodeAnswer, output, text => WithCauses(spec, member, HostAnswer.Lines(text)));

    // Causes come before the stopped units that follow from them.
    private static NodeReading WithCauses(ClusterSpec spec, ClusterMember member, ILookup<string, string> lines)
    {
        var failed = PartTests.Parse(spec, member, lines);
        var causes = AllParts.Causes(failed.Where(f => f.Part is SettingPart));
        var reading = causes is [{ Part: DataDiskPart }] ? Unread(spec, new(member, [])) : ParseNode(spec, member, lines);
        return reading with
        {
            Drift = reading.Drift with { What = [.. causes.Select(f => f.Fault.Text), .. reading.Drift.What], Causes = causes },
            Exits = ProgramExits.Parse(spec, member, lines),
            FailedParts = [.. failed.Where(f => f.Part is not SettingPart)],
            Installed = InstalledOnNode.Parse(spec, member, lines),
            DnsPolicy = NetworkPolicies.Parse(lines),
            Peers = SharedBy(spec, member)
                .Where(ip => lines[ip.Name].Any())
                .ToDictionary(ip => ip, ip => lines[ip.Name].First().Split(' ').Where(Ipv4Networks.IsIPv4).ToHashSet()),
            Holds = [.. SharedIp.All.Where(ip => lines["holds"].Contains(ip.Name))],
            Responders = SharedBy(spec, member).ToDictionary(ip => ip, ip => Responder.Parse(lines[$"answers-{ip.Name}"].FirstOrDefault())),
            Surroundings = PodProbes.Parse(spec, member, lines),
        };
    }

    private static NodeReading Unread(ClusterSpec spec, NodeDrift drift) =>
        new(drift, spec.HasLoadBalancer(drift.Node) ? new BalancerState(drift.Node, "", []) : null);

    private static NodeReading ParseNode(ClusterSpec spec, ClusterMember member, ILookup<string, string> lines)
    {
        if (lines["joined"].Any())
        {
            return Unread(spec, new(member, [HostStepMessages.NotJoined]) { CanBeRepaired = false });
        }

        var drift = new List<Message>();
        foreach (var unit in Units(spec, member))
        {
            var state = lines["unit"].Select(l => l.Split(' ')).FirstOrDefault(w => w[0] == unit) ?? [];
            if (state is not [_, "active", "enabled"])
            {
                var wrong = string.Join(", ", state.Skip(1).Except(["active", "enabled", ""]));
                var reported = wrong.Length > 0 ? HostAnswer.Text(unit, wrong, MaxWordLength) : null;
                drift.Add(MonitoringMessages.UnitNotActive(unit, reported));
            }
        }

        if (spec.Adopted is null && !lines["hosts"].SequenceEqual(ConfigureApiServerName.FinalLines(spec, member)))
        {
            drift.Add(MonitoringMessages.HostsEntriesMissing);
        }

        if (lines["stopped"].Any())
        {
            drift.Add(MonitoringMessages.RemovalIncomplete);
        }

        if (lines["logs"].Any())
        {
            drift.Add(MonitoringMessages.PodLogsForbidden);
        }

        if (!spec.HasLoadBalancer(member))
        {
            return new(new NodeDrift(member, drift), null);
        }

        if (lines["authority"].Any())
        {
            drift.Add(MonitoringMessages.BalancerTrustsOtherCa);
        }

        if (lines["script"].Any())
        {
            drift.Add(MonitoringMessages.BalancerVersionDiffers);
            return new(new NodeDrift(member, drift), new BalancerState(member, "", []));
        }

        long Time(string text) => HostAnswer.NumberOrZero(MonitoringMessages.BalancerTime, text, LastSecond);
        var now = Time(lines["now"].FirstOrDefault() ?? "");
        var masters = HostAnswer.List(
            MonitoringMessages.BalancerList,
            lines["master"]
                .Select(l => l.Split(' '))
                .Where(w => w.Length == 5)
                .Select(w => new BalancedMaster(
                    HostAnswer.Text(MonitoringMessages.BalancedMasterAddress, w[0], MaxWordLength),
                    w[1] switch
                    {
                        "in" => BalancedState.In,
                        "leaving" => BalancedState.Leaving,
                        _ => BalancedState.Out,
                    },
                    HostAnswer.Text(MonitoringMessages.BalancedMasterResponse, w[2], MaxWordLength),
                    TimeSpan.FromSeconds(Math.Clamp(now - Time(w[3]), 0, CenturySeconds)),
                    (int)HostAnswer.NumberOrZero(MonitoringMessages.BalancedMasterConnections, w[4], int.MaxValue)
                )),
            MaxMasters
        );
        var balancer = new BalancerState(
            member,
            HostAnswer.Text(MonitoringMessages.BalancerMode, lines["mode"].FirstOrDefault() ?? "", MaxWordLength),
            masters
        )
        {
            Age = lines["probed"].Any() ? TimeSpan.FromSeconds(Math.Max(0, now - lines["probed"].Max(l => Time(l)))) : null,
        };
        return new(new NodeDrift(member, drift), balancer) { HasList = true };
    }

    private static string[] Units(ClusterSpec spec, ClusterMember member) =>
        [
            $"{ContainerRuntimes.Of(spec).Unit}.service",
            "kubelet.service",
            .. spec.Adopted is null ? [HostsFile.PathUnit] : Array.Empty<string>(),
            .. spec.HasLoadBalancer(member) ? [ApiLoadBalancer.Unit] : Array.Empty<string>(),
            .. SharedBy(spec, member).Select(ip => ip.Unit),
        ];

    private static IEnumerable<SharedIp> SharedBy(ClusterSpec spec, ClusterMember member) =>
        SharedIp.All.Where(ip => ip.IsSharedBy(spec, member));
}
