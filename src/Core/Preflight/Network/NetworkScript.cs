using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Preflight;

/// <summary>Reads how a host's network suits the requested cluster, with one script that changes nothing.</summary>
internal static class NetworkScript
{
    private const int MaxItems = 100;
    private const int MaxTextLength = 256;

    // Nothing listens there, and the kernel says so. Otherwise the host cannot try ports.
    private const string Control = "127.0.0.1:1";

    /// <summary>The command for a host.</summary>
    /// <param name="request">The request for the cluster.</param>
    /// <param name="host">The host, with known facts.</param>
    /// <param name="address">The address that other nodes will use.</param>
    /// <param name="all">The hosts of the request.</param>
    /// <param name="guarded">The addresses of the members that have a firewall, or null if none has.</param>
    public static HostCommand For(
        ClusterRequest request,
        Host host,
        string address,
        IReadOnlyList<Host> all,
        HashSet<string>? guarded = null
    )
    {
        var own = ClusterMember.AddressesOf(host.Facts!).Where(a => a.Address == address).Select(a => a.Interface).FirstOrDefault() ?? "";
        string[] names =
        [
            $"{address} {ClusterMember.NodeNameOf(host.Facts!)}",
            $"{(request.RoleOf(host.Id) == NodeRole.ControlPlane ? address : request.Settings.VirtualIp)} {request.Settings.ApiServerName}",
        ];
        return new HostCommand(
            PreflightMessages.ReadNetwork,
            ShellScript.Text(
                "read-network",
                ("NAMES", string.Join(' ', names.Select(ShellText.Quote))),
                ("PORTS", string.Join(' ', NodePeers.Ports(request, host, all, guarded ?? []))),
                ("CONTROL", Control),
                ("MASTER", NodePeers.Master(request, host, all)),
                ("MTU", host.Facts!.Mtu.GetValueOrDefault(own)),
                (
                    "RANGES",
                    $"{Ipv4Networks.Parse(request.Settings.PodSubnet)} {Ipv4Networks.Parse(request.Settings.ServiceSubnet)} "
                        + $"{request.Settings.VirtualIp}/32"
                )
            ),
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>Parses the output of the command.</summary>
    /// <exception cref="CommandFailedException">The script failed.</exception>
    /// <exception cref="HostAnswerException">A value is impossible.</exception>
    public static NetworkReading Parse(string hostName, CommandResult result)
    {
        var reading = result.Succeeded
            ? HostAnswer.Read(hostName, PreflightMessages.Network, result.Output, output =>
                Parse(HostAnswer.Lines(output), result.Redactor)
            )
            : null;
        return reading ?? throw new CommandFailedException(hostName, PreflightMessages.ReadNetwork, result.ExitCode, result.LastLines(5));
    }

    // Null if the script stopped early.
    private static NetworkReading? Parse(ILookup<string, string> lines, Redactor redactor)
    {
        IEnumerable<string> All(string key) =>
            lines[key].Take(MaxItems).Select(v => redactor.Clean(HostAnswer.Text(key, v, MaxTextLength)));
        return lines.Contains("end")
            ? new NetworkReading
            {
                OtherNames = [.. All("line")],
                NameSources = [.. All("sources").Take(1).SelectMany(s => s.Split(' ', StringSplitOptions.RemoveEmptyEntries))],
                ResolverFile = All("resolver").Concat(All("no-resolver")).FirstOrDefault() ?? "",
                HasResolver = lines.Contains("resolver"),
                Nameservers = [.. All("nameserver").Distinct()],
                Upstreams = [.. All("upstream")],
                Proxies = [.. All("proxy")],
                NoProxy = [.. All("no-proxy")],
                TriedPorts = lines.Contains("tried"),
                Blocked = [.. All("blocked")],
                PathMtu = (int)HostAnswer.NumberOrZero("path-mtu", All("path-mtu").FirstOrDefault() ?? "", ushort.MaxValue),
                DropsForwarded = lines.Contains("forwarded"),
                DroppingTables = [.. All("forward-table").Distinct()],
                StrictInterfaces = [.. All("strict")],
                Routes = [.. All("route").Select(r => r.Split(' ', 2)).Select(p => new HostRoute(p[0], p.ElementAtOrDefault(1) ?? ""))],
            }
            : null;
    }
}
