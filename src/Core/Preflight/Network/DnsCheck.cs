using System.Net;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks the nameservers that pods get. Cluster DNS forwards to them: it does not start without one, and stops if it would ask itself.
/// </summary>
internal sealed record DnsCheck() : PreflightCheck("dns")
{
    private static readonly HostFix SetNameserver = new(
        ShellScript.Text("set-nameserver", ("STILL_LOOPS", FixRefusal.StillLoops)),
        ShellScript.Text("restore-nameserver")
    )
    {
        Input = FixInput.Nameserver,
        Effects = [FixMessages.SetsNameserver],
    };

    public override Finding Judge(PreflightSubject subject)
    {
        var (file, servers) = (subject.Network.ResolverFile, subject.Network.Nameservers);
        if (file.Length == 0)
        {
            return Skipped(PreflightMessages.NotRead);
        }

        if (!subject.Network.HasResolver)
        {
            return Found(PreflightMessages.NoFile).Fails(PreflightMessages.ResolverMissing(file)).Offers(Offer(subject));
        }

        // Cluster DNS usually runs on the masters.
        var isMaster = subject.Role == NodeRole.ControlPlane;
        if (servers.Count == 0)
        {
            return Found(PreflightMessages.NoNameserver)
                .FailsOrWarns(isMaster, PreflightMessages.NameserverMissing(file))
                .Offers(Offer(subject));
        }

        var found = Found(string.Join(", ", servers));
        if (servers.Any(Loops))
        {
            return found.FailsOrWarns(isMaster, PreflightMessages.NameserverIsLocal(file)).Offers(Offer(subject));
        }

        var (other, network) = subject.Networks.FirstOrDefault(o =>
            o.Value.Nameservers is [_, ..] theirs && !theirs.Any(Loops) && !theirs.Order().SequenceEqual(servers.Order())
        );
        return network is null ? found : found.Warns(PreflightMessages.NameserversDiffer(other, network.Nameservers));
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) => [SetNameserver];

    /// <summary>True for an address that pods can use as their nameserver.</summary>
    public static bool IsUsable(string server) =>
        IPAddress.TryParse(server, out var address)
        // The parser also takes short forms, ports and zones.
        && (server.Contains(':') ? server.All(c => c == ':' || char.IsAsciiHexDigit(c)) : address.ToString() == server)
        && !Loops(address.ToString())
        && !address.Equals(IPAddress.IPv6Any)
        && !address.IsIPv4MappedToIPv6;

    // In a pod, this is the pod itself.
    private static bool Loops(string server) => server.StartsWith("127.", StringComparison.Ordinal) || server is "::1" or "0.0.0.0";

    private static HostFix[] Offer(PreflightSubject subject)
    {
        var known = subject.Networks.Values.Prepend(subject.Network).SelectMany(n => n.Nameservers.Concat(n.Upstreams));
        return [SetNameserver with { Suggestion = known.FirstOrDefault(IsUsable) }];
    }
}
