using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks <see cref="ClusterSettings.LoadBalancerIps"/>. No check contacts a host.</summary>
internal static class LoadBalancerRules
{
    public const string Field = "loadBalancerIps";

    private const int MaxRanges = 20;

    /// <summary>The checks that need only the other settings.</summary>
    public static IEnumerable<FieldError> CheckRanges(ClusterSettings settings)
    {
        var texts = settings.LoadBalancerIps ?? [];
        return texts.Count > MaxRanges
            ? Errors([MetalLbMessages.TooManyRanges(MaxRanges)])
            : Errors(texts.Select((text, index) => WhyInvalid(text, texts.Take(index), settings)));
    }

    /// <summary>The checks that also need the members.</summary>
    public static IEnumerable<FieldError> Check(ClusterSpec spec)
    {
        if (spec.LoadBalancerIps is null)
        {
            return [];
        }

        var ranges = Ipv4Range.ParseAll(spec.LoadBalancerIps);
        var nodes = spec.Members.Concat(spec.NotCleaned).Where(m => ranges.Any(r => r.Contains(m.Address)));
        return
        [
            .. CheckRanges(spec),
            .. Errors(nodes.Take(1).Select(m => MetalLbMessages.HostInRange(m.HostName, m.Address))),
            .. Errors([MetalLb.Announcers(spec).Any() ? null : MetalLbMessages.NoNode]),
        ];
    }

    /// <summary>The checks that need the facts of hosts. Hosts outside the cluster count too: their addresses are not free.</summary>
    public static IEnumerable<FieldError> CheckHosts(ClusterSpec spec, IReadOnlyList<Host> inventory)
    {
        var announcers = inventory.IntersectBy(MetalLb.Announcers(spec).Select(m => m.HostId), h => h.Id);
        var subnets = announcers.SelectMany(AddressesOf).Select(Ipv4Networks.Parse).Distinct().ToList();
        var foreign = Ipv4Range.ParseAll(spec.LoadBalancerIps).Where(r => !subnets.Exists(s => Ipv4Range.Of(s).Contains(r)));
        return
        [
            .. CheckFree(spec, inventory),
            .. Errors(subnets.Count == 0 ? [] : foreign.Select(r => MetalLbMessages.OtherSubnet(r.ToString(), subnets.Take(5)))),
        ];
    }

    /// <summary>An error for the first of these hosts that has an address in a range.</summary>
    public static IEnumerable<FieldError> CheckFree(ClusterSettings settings, IEnumerable<Host> hosts)
    {
        var taken =
            from range in Ipv4Range.ParseAll(settings.LoadBalancerIps)
            from host in hosts
            from address in AddressesOf(host).Select(a => a.Split('/')[0])
            where range.Contains(address)
            select MetalLbMessages.HostInRange(host.Name, address);
        return Errors(taken.Take(1));
    }

    /// <summary>An error with the command that builds a package with MetalLB, unless this one has it.</summary>
    /// <param name="isRunning">True if the error is also to say how a running cluster gets that package.</param>
    public static IEnumerable<FieldError> CheckPackage(OfflinePackage package, bool isRunning)
    {
        var manifest = package.Manifest;
        if (manifest.AddOns.Any(a => a.Name == AddOn.MetalLb))
        {
            return [];
        }

        if (manifest.Version.Minor < BuildOrder.OldestMinor)
        {
            return Errors([MetalLbMessages.VersionTooOld(BuildOrder.OldestMinor)]);
        }

        var contents = manifest.PartsJson is null ? $"--arch {manifest.Architecture}" : $"--like {ShellText.Quote(package.Path)}";
        var command = $"clusterpanel package build {contents} --version {manifest.Version.ToString()[1..]} --add-on {AddOn.MetalLb}";
        var lacks = MetalLbMessages.NotInPackage(package.FileName, command);
        return Errors([isRunning ? lacks + " " + MetalLbMessages.ApplyFirst : lacks]);
    }

    private static Message? WhyInvalid(string text, IEnumerable<string> earlier, ClusterSettings settings)
    {
        if (Ipv4Range.Parse(text) is not { } range || range.Networks().Any(n => n.HasReserved()))
        {
            return MetalLbMessages.RangeInvalid(InputText.Shown(text));
        }

        (string? Text, Message What)[] others =
        [
            (settings.PodSubnet, PreflightMessages.PodCidr),
            (settings.ServiceSubnet, PreflightMessages.ServiceCidr),
            (settings.VirtualIp, MetalLbMessages.VirtualIp),
            .. SharedIp.All.Select(ip => (ip.AddressIn(settings), ip.Text)),
            .. earlier.Select(other => ((string?)other, MetalLbMessages.OtherRange)),
        ];
        var overlaps =
            from other in others
            where Read(other.Text)?.Overlaps(range) == true
            select MetalLbMessages.Overlaps(text, other.What, other.Text!);
        return overlaps.FirstOrDefault();

        // A Pod CIDR can have host bits.
        static Ipv4Range? Read(string? taken) =>
            Ipv4Networks.TryParse(taken, out var network) ? Ipv4Range.Of(network) : Ipv4Range.Parse(taken ?? "");
    }

    // With their prefixes. In IPVS mode, kube-proxy gives every node the addresses of all Services.
    private static IEnumerable<string> AddressesOf(Host host) =>
        from line in host.Facts?.Addresses ?? []
        let words = line.Split(' ')
        where !InterfacesCheck.IsOfCluster(words[0]) && Ipv4Networks.TryParse(words[^1], out _)
        select words[^1];

    private static List<FieldError> Errors(IEnumerable<Message?> reasons) =>
        [.. reasons.OfType<Message>().Select(r => new FieldError(Field, r))];
}
