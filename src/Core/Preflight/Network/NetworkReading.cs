namespace ClusterPanel.Core.Preflight;

/// <summary>What <see cref="NetworkScript"/> has found on a host. Unlike facts, it depends on the requested cluster.</summary>
public sealed record NetworkReading
{
    /// <summary>Other lines in <c>/etc/hosts</c> that give the cluster's names other addresses.</summary>
    public IReadOnlyList<string> OtherNames { get; init; } = [];

    /// <summary>The sources of names in <c>/etc/nsswitch.conf</c>, in their order. Empty if the file does not say.</summary>
    public IReadOnlyList<string> NameSources { get; init; } = [];

    /// <summary>The file with the nameservers that kubelet gives to pods. Empty if the host did not name it.</summary>
    public string ResolverFile { get; init; } = "";

    /// <summary>True if that file exists.</summary>
    public bool HasResolver { get; init; }

    /// <summary>The nameservers in <see cref="ResolverFile"/>.</summary>
    public IReadOnlyList<string> Nameservers { get; init; } = [];

    /// <summary>The nameservers that a DNS cache on the host forwards to.</summary>
    public IReadOnlyList<string> Upstreams { get; init; } = [];

    /// <summary>Where a proxy is set for all programs: <c>/etc/environment</c>, <c>systemd</c> (DefaultEnvironment).</summary>
    public IReadOnlyList<string> Proxies { get; init; } = [];

    /// <summary>Names, addresses and networks for which it is not used (<c>no_proxy</c>).</summary>
    public IReadOnlyList<string> NoProxy { get; init; } = [];

    /// <summary>True if the kernel drops forwarded packets that no rule accepts (policy of the chain FORWARD).</summary>
    public bool DropsForwarded { get; init; }

    /// <summary>Tables of nftables that do the same with a chain of the owner: <c>inet filter</c>.</summary>
    public IReadOnlyList<string> DroppingTables { get; init; } = [];

    /// <summary>Interfaces that drop packets whose replies would leave by another one (<c>rp_filter</c> is 1).</summary>
    public IReadOnlyList<string> StrictInterfaces { get; init; } = [];

    /// <summary>True if the host has tried the ports of the other nodes.</summary>
    public bool TriedPorts { get; init; }

    /// <summary>Addresses and ports that did not respond: <c>10.0.0.11:6443</c>. A refused connection is a response.</summary>
    public IReadOnlyList<string> Blocked { get; init; } = [];

    /// <summary>The largest packet that reaches a master, in bytes. 0 if that is what the interface sends, or unknown.</summary>
    public int PathMtu { get; init; }

    /// <summary>Routes to addresses in the Pod CIDR, in the Service CIDR or to the virtual IP.</summary>
    public IReadOnlyList<HostRoute> Routes { get; init; } = [];
}
