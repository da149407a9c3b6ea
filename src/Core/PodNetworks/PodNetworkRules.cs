using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>Selects the pod network of a new cluster and checks it.</summary>
public static partial class PodNetworkRules
{
    // The minimum of IPv4, and the largest frame of common network cards.
    private const int MinimumMtu = 576;
    private const int MaxMtu = 9216;

    /// <summary>The default Pod CIDR of a cluster: the one that the manifest requires, or else the panel's.</summary>
    /// <param name="package">The selected package, or null.</param>
    /// <param name="cniManifest">The selected manifest. Null for the package's only one.</param>
    public static string PodSubnet(PackageManifest? package, string? cniManifest) =>
        package is not null && Choose(package, cniManifest) is { } path && PodNetworkManifest.Of(package, path)?.Range is { } range
            ? range.ToString()
            : new ClusterSettings().PodSubnet;

    /// <summary>Path of the selected manifest, or of the package's only one. Null if the selected path does not exist.</summary>
    public static string? Choose(PackageManifest package, string? cniManifest) =>
        cniManifest is null && package.CniManifests is [var only] ? only
        : cniManifest == ClusterSpec.OwnNetwork || package.CniManifests.Contains(cniManifest) ? cniManifest
        : null;

    /// <summary>The settings of the pod network that are invalid regardless of package and hosts.</summary>
    internal static IEnumerable<FieldError> CheckSettings(ClusterRequest request)
    {
        if (MethodPattern().IsMatch(request.Settings.PodInterface ?? ""))
        {
            yield return new("podInterface", PodNetworkMessages.InterfaceIsMethod);
        }
        else if (
            request.Settings.PodInterface is { } names
            && (!InterfacePattern().IsMatch(names) || names.Contains("$(", StringComparison.Ordinal) || !IsExpression(names))
        )
        {
            yield return new("podInterface", PodNetworkMessages.InterfaceInvalid);
        }

        if (request.Settings.PodMtu is < MinimumMtu or > MaxMtu)
        {
            yield return new("podMtu", PodNetworkMessages.MtuOutOfRange(MinimumMtu, MaxMtu));
        }
    }

    /// <summary>What is wrong with the selected manifest for this version and these hosts.</summary>
    internal static IEnumerable<FieldError> Check(ClusterRequest request, OfflinePackage package, IReadOnlyList<Host> hosts)
    {
        if (Choose(package.Manifest, request.CniManifest) is not { } path)
        {
            var choices = package.Manifest.CniManifests;
            yield return new(
                "cniManifest",
                choices.Count == 0 ? PodNetworkMessages.ManifestMissing : PodNetworkMessages.ManifestNotChosen(choices)
            );
            yield break;
        }

        var manifest = PodNetworkManifest.Of(package.Manifest, path);
        if (manifest?.NotServedBy(package.Manifest.Version) is { Count: > 0 } removedApis)
        {
            yield return new("cniManifest", PodNetworkMessages.ManifestTooOld(path, package.Manifest.Version, removedApis));
        }

        if (manifest?.Network is null)
        {
            var message =
                path == ClusterSpec.OwnNetwork ? PodNetworkMessages.SettingOfOwnNetwork : PodNetworkMessages.SettingOfUnknownNetwork(path);
            foreach (
                var field in new[]
                {
                    request.Settings.PodInterface is null ? null : "podInterface",
                    request.Settings.PodMtu is null ? null : "podMtu",
                }.OfType<string>()
            )
            {
                yield return new(field, message);
            }

            yield break;
        }

        // Other checks report these.
        if (CheckSettings(request).Any())
        {
            yield break;
        }

        foreach (var error in CheckInterface(request.Settings.PodInterface, hosts, "podInterface"))
        {
            yield return error;
        }

        // The smallest MTU can count for all nodes, so a single host must not be able to stop their traffic.
        var min = MinimumMtu + manifest.Overhead;
        if (hosts.FirstOrDefault(h => MtuOf(h, request) < min) is { } host)
        {
            yield return new("podMtu", PodNetworkMessages.HostMtuTooSmall(host, MtuOf(host, request), manifest, min));
        }
        else if (Mtu(hosts, request) is { } mtu && request.Settings.PodMtu + manifest.Overhead > mtu)
        {
            yield return new("podMtu", PodNetworkMessages.MtuTooLarge(mtu, manifest));
        }
    }

    /// <summary>Reports hosts without the selected interface. The network's pod would not start there.</summary>
    internal static IEnumerable<FieldError> CheckInterface(string? names, IEnumerable<Host> hosts, string field) =>
        hosts
            .Where(h => names is not null && Matching(h, names) is null)
            .Select(h => new FieldError(
                field,
                PodNetworkMessages.InterfaceMissing(h, names!, h.Facts!.Addresses.Select(a => a.Split(' ')[0]).Distinct())
            ));

    /// <summary>
    /// The MTU for the manifest: the selected one, or what the hosts' network allows if the manifest contains one. Null keeps the
    /// manifest's own.
    /// </summary>
    internal static int? PodMtu(ClusterRequest request, PackageManifest package, string path, IReadOnlyList<Host> hosts) =>
        request.Settings.PodMtu
        ?? (PodNetworkManifest.Of(package, path) is { FindsMtu: false } manifest ? Mtu(hosts, request) - manifest.Overhead : null);

    /// <summary>Warnings about the pod network that the plan shows.</summary>
    internal static IEnumerable<Message> Warnings(ClusterSpec spec, PackageManifest package)
    {
        if (spec.HasOwnNetwork)
        {
            yield return PodNetworkMessages.OwnNetworkChosen(spec);
        }
        else if (PodNetworkManifest.Of(package, spec.CniManifest) is not { } manifest)
        {
            yield return PodNetworkMessages.ManifestNotParsed(spec);
        }
        else if (manifest is { Network: null, Ranges: [_, ..] ranges } && !ranges.Contains(Ipv4Networks.Parse(spec.PodSubnet)))
        {
            yield return PodNetworkMessages.PodSubnetDiffers(spec, ranges);
        }
        else if (manifest.KeepsFirstToken && Calico.TokensExpireIn(spec.Version))
        {
            yield return PodNetworkMessages.TokenExpires;
        }
        else if (MissingPlugins(spec, package) is { } missing)
        {
            yield return missing;
        }

        // The package can also have the images of its predecessor.
        var text = package.CniTexts?.GetValueOrDefault(spec.CniManifest) ?? "";
        if (NetworkSupport.Of([text]) is { } support && support.IsUntestedOn(spec.Version))
        {
            yield return PodNetworkMessages.PairUntested($"{support.Name} {support.Version}", spec.Version.Minor);
        }
    }

    /// <summary>A warning if new nodes get their CNI plugins neither from the package nor from the pod network, or null.</summary>
    internal static Message? MissingPlugins(ClusterSpec spec, PackageManifest package) =>
        // Only the archive of containerd contains them.
        package.Runtime == RuntimeKind.Docker
        && PodNetworkManifest.Of(package, spec.CniManifest) is { BringsPlugins: false } manifest
            ? PodNetworkMessages.PluginsMissing(manifest)
            : null;

    private static int? Mtu(IReadOnlyList<Host> hosts, ClusterRequest request) => hosts.Select(h => MtuOf(h, request)).Min();

    // Null for hosts whose facts an earlier version of the panel has read.
    private static int? MtuOf(Host host, ClusterRequest request) =>
        Interface(host, request) is { } name && host.Facts!.Mtu.TryGetValue(name, out var mtu) && mtu > 0 ? mtu : null;

    // The interface that the network itself would select: the one with the node's address, or the first with a matching name.
    private static string? Interface(Host host, ClusterRequest request) =>
        request.Settings.PodInterface is { } names
            ? Matching(host, names)
            : ClusterMember
                .AddressesOf(host.Facts!)
                .Where(a => a.Address == ClusterMember.AddressOf(host, request))
                .Select(a => a.Interface)
                .FirstOrDefault();

    private static string? Matching(Host host, string names) =>
        ClusterMember
            .AddressesOf(host.Facts!)
            .Select(a => a.Interface)
            .FirstOrDefault(i => Regex.IsMatch(i, names, RegexOptions.NonBacktracking));

    private static bool IsExpression(string text)
    {
        try
        {
            _ = new Regex(text, RegexOptions.NonBacktracking);
            return true;
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"^[A-Za-z0-9_.|*+?()\[\]^$-]{1,100}\z", RegexOptions.CultureInvariant)]
    private static partial Regex InterfacePattern();

    // The values of Calico's IP_AUTODETECTION_METHOD. Sealos takes an address for can-reach.
    [GeneratedRegex(
        @"^(?:(?:can-reach|cidr|interface|skip-interface)=|(?:first-found|kubernetes-internal-ip|[0-9]+(?:\.[0-9]+){3}(?:/[0-9]+)?)\z)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex MethodPattern();
}
