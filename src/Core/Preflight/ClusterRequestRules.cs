using System.Net;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks of a request for a cluster that need no facts of its hosts.</summary>
public static partial class ClusterRequestRules
{
    /// <summary>The maximum number of additional API server names.</summary>
    public const int MaxSans = 50;

    /// <summary>The invalid fields of a request.</summary>
    public static IReadOnlyList<FieldError> Check(ClusterRequest request)
    {
        // A spec has computed values, such as the MTU, that a user could not enter. They must not keep hosts from joining.
        if (request.Existing is { } existing)
        {
            return CheckNetwork(existing);
        }

        var errors = new List<FieldError>();
        if (request.ClusterId == Guid.Empty)
        {
            errors.Add(new("clusterId", PreflightMessages.ClusterIdMissing));
        }

        if (!IsName(request.Name))
        {
            errors.Add(new("name", PreflightMessages.ClusterNameInvalid));
        }

        if (request.Settings.LoadBalancer is { } kind && !Enum.IsDefined(kind))
        {
            errors.Add(new("loadBalancer", PreflightMessages.LoadBalancerInvalid(Enum.GetNames<LoadBalancerKind>())));
        }

        if (!Enum.IsDefined(request.Settings.KubeProxyMode))
        {
            errors.Add(new("kubeProxyMode", PreflightMessages.KubeProxyModeInvalid(Enum.GetNames<KubeProxyMode>())));
        }

        if (request.Settings.CertificateYears is < 1 or > Validity.MaxYears)
        {
            errors.Add(new("certificateYears", PreflightMessages.CertificateYearsOutOfRange(Validity.MaxYears)));
        }

        errors.AddRange(AddOn.CheckLeftOut(request.WithoutAddOns, request.AddOns, "withoutAddOns"));
        errors.AddRange(EtcdQuota.Check(request.Settings.EtcdQuotaGiB));
        errors.AddRange([.. DataDirectory.Check(request.Settings.DataDirectory), .. ImageProxyRules.Check(request.Settings.ImageProxy)]);
        errors.AddRange(CheckNetwork(request.Settings));
        errors.AddRange(PodNetworkRules.CheckSettings(request));
        return errors;
    }

    /// <summary>True for a valid name of a cluster.</summary>
    public static bool IsName(string name) => LabelPattern().IsMatch(name);

    /// <summary>The invalid network settings.</summary>
    public static IReadOnlyList<FieldError> CheckNetwork(ClusterSettings settings)
    {
        var errors = new List<FieldError>();
        var pods = CheckSubnet("podSubnet", PreflightMessages.PodCidr, settings.PodSubnet, errors);
        var services = CheckSubnet("serviceSubnet", PreflightMessages.ServiceCidr, settings.ServiceSubnet, errors);
        if (pods is { } p && services is { } s && p.Overlaps(s))
        {
            errors.Add(new("serviceSubnet", PreflightMessages.SubnetsOverlap(p, s)));
        }

        // kubeadm accepts at most 20 host bits for the IPv4 Service CIDR (validation.go).
        if (services is { PrefixLength: < 12 })
        {
            errors.Add(new("serviceSubnet", PreflightMessages.ServiceSubnetTooLarge));
        }

        // Sealos's virtual IP lies in its Service CIDR.
        CheckVirtualIp(settings.VirtualIp, pods, settings is ClusterSpec { TakenOver: not null } ? null : services, errors);
        CheckNames(settings, errors);
        errors.AddRange(FloatingIpRules.Check(settings));
        return errors;
    }

    private static IPNetwork? CheckSubnet(string field, Message label, string text, List<FieldError> errors)
    {
        const int MaxPrefixLength = 24;
        if (!Ipv4Networks.TryParse(text, out var subnet))
        {
            errors.Add(new(field, PreflightMessages.SubnetInvalid(label)));
            return null;
        }

        if (subnet.PrefixLength > MaxPrefixLength)
        {
            errors.Add(new(field, PreflightMessages.SubnetTooSmall(label, MaxPrefixLength)));
        }

        if (subnet.HasReserved())
        {
            errors.Add(new(field, PreflightMessages.SubnetReserved(label)));
        }

        return subnet;
    }

    private static void CheckVirtualIp(string address, IPNetwork? pods, IPNetwork? services, List<FieldError> errors)
    {
        if (!Ipv4Networks.IsIPv4(address) || Ipv4Networks.IsReserved(address))
        {
            errors.Add(new("virtualIp", PreflightMessages.VirtualIpInvalid));
        }
        else if (pods is { } podSubnet && podSubnet.Contains(address))
        {
            errors.Add(new("virtualIp", PreflightMessages.VirtualIpInPodSubnet(podSubnet)));
        }
        else if (services is { } serviceSubnet && serviceSubnet.Contains(address))
        {
            errors.Add(new("virtualIp", PreflightMessages.VirtualIpInServiceSubnet(serviceSubnet)));
        }
    }

    private static void CheckNames(ClusterSettings settings, List<FieldError> errors)
    {
        if (settings.DnsDomain.Length > 100 || !DnsName.IsDomain(settings.DnsDomain))
        {
            errors.Add(new("dnsDomain", PreflightMessages.DnsDomainInvalid));
        }

        if (!DnsName.IsServer(settings.ApiServerName) || !settings.ApiServerName.Contains('.'))
        {
            errors.Add(new("apiServerName", PreflightMessages.ApiServerNameInvalid));
        }

        errors.AddRange(CheckSans(settings.ExtraSans));
    }

    /// <summary>What is wrong with the additional API server names.</summary>
    public static IEnumerable<FieldError> CheckSans(IReadOnlyList<string> sans) =>
        sans.Count > MaxSans
            ? [new("extraSans", PreflightMessages.SansTooMany(MaxSans))]
            : sans.Where(s => !MasterCertificates.IsSan(s)).Select(s => new FieldError("extraSans", PreflightMessages.SanInvalid(s)));

    [GeneratedRegex(@"^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.CultureInvariant)]
    private static partial Regex LabelPattern();
}
