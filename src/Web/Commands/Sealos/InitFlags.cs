using System.CommandLine;
using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>The settings of <c>sealos init</c> as fields of a cluster file.</summary>
internal sealed class InitFlags(Flags flags)
{
    private const string NoLvscare = "workers balance the API in their kernel, without an image";

    private readonly Option<string> _template = Flags.New<string>(
        "--kubeadm-config",
        "FILE",
        "kubeadm's configuration, or a template of Sealos"
    );
    private readonly Option<string> _apiServer = Flags.New<string>(
        "--apiserver",
        "NAME",
        "The API server's name [default: apiserver.cluster.local]"
    );
    private readonly Option<string> _vip = Flags.New<string>("--vip", "ADDRESS", "Its virtual IP on workers [default: 10.103.97.2]");
    private readonly Option<string> _pods = Flags.New<string>("--podcidr", "CIDR", "The Pod CIDR [default: 100.64.0.0/10]");
    private readonly Option<string> _services = Flags.New<string>("--svccidr", "CIDR", "The Service CIDR [default: 10.96.0.0/16]");
    private readonly Option<string[]> _sans = Flags.New<string[]>("--cert-sans", "NAME", "Additional API server names");
    private readonly Option<string> _floatingIp = Flags.New<string>("--floating-ip", "ADDRESS", "A free address for clients of the API");
    private readonly Option<string[]> _addOns = Flags.New<string[]>("--add-on", "NAME", "An add-on, such as the gateway traefik");
    private readonly Option<string[]> _withoutAddOns = Flags.New<string[]>(
        "--without-add-on",
        "NAME",
        "Leave out local-path or metrics-server"
    );
    private readonly Option<string> _gatewayIp = Flags.New<string>("--gateway-ip", "ADDRESS", "A free address for clients of the gateway");
    private readonly Option<string[]> _loadBalancerIps = Flags.New<string[]>(
        "--load-balancer-ips",
        "RANGE",
        "Free addresses for LoadBalancer Services, such as 10.0.0.200-10.0.0.220"
    );
    private readonly Option<bool> _metrics = Flags.Switch("--metrics", "Let a Prometheus in the cluster scrape the control plane");
    private readonly Option<string[]> _images = Flags.New<string[]>("--images", "FILE", "An archive of your own images, from docker save");
    private readonly Option<bool> _withoutCni = Flags.Switch("--without-cni", "Install no pod network");
    private readonly Option<string> _network = Flags.New<string>("--network", "NAME", "calico or flannel [default: the package's]");
    private readonly Option<string> _interface = Flags.New<string>("--interface", "REGEX", "The interface for pod traffic");
    private readonly Option<int?> _mtu = Flags.New<int?>("--mtu", "N", "The MTU of pods [default: what the network allows]");
    private readonly Option<string> _data = Flags.New<string>("--data-dir", "PATH", "A directory on another disk, for images and data");
    private readonly Option<bool> _workloads = Flags.Switch(
        "--workloads-on-masters",
        "Let masters run ordinary pods too [default: true for one or three masters without workers]"
    );
    private readonly Option<string> _hardening = Flags
        .New<string>("--hardening", "LEVEL", "none, standard or strict [default: standard]")
        .AcceptOnlyFromAmong("none", "standard", "strict");
    private readonly Option<string> _proxyMode = Flags
        .New<string>("--kube-proxy-mode", "MODE", "iptables, ipvs or nftables [default: iptables]")
        .AcceptOnlyFromAmong("iptables", "ipvs", "nftables");

    private readonly Option<bool?> _ipip = new("--ipip") { Hidden = true };
    private readonly Option<bool> _bgp = new("--bgp") { Hidden = true };
    private readonly (Option<string> Option, string Why)[] _needless =
    [
        (new("--repo") { Hidden = true }, "nodes get the images of the package, so choose another with --pkg-url"),
        (new("--lvscare-image") { Hidden = true }, NoLvscare),
        (new("--lvscare-tag") { Hidden = true }, NoLvscare),
    ];

    public Option[] Options =>
        [
            flags.Version,
            flags.Package,
            _template,
            _apiServer,
            _vip,
            _pods,
            _services,
            _sans,
            _floatingIp,
            _addOns,
            _withoutAddOns,
            _gatewayIp,
            _loadBalancerIps,
            _metrics,
            _images,
            _withoutCni,
            _network,
            _interface,
            _mtu,
            _data,
            _workloads,
            _hardening,
            _proxyMode,
            flags.AllowCgroupV1,
            _ipip,
            _bgp,
            .. _needless.Select(n => n.Option),
        ];

    public string? Network(ParseResult line) => line.GetValue(_withoutCni) ? null : line.GetValue(_network);

    public async Task AddToAsync(Dictionary<string, object?> spec, Session session, string[] masters)
    {
        var line = session.Line;
        Check(line);
        var template = line.GetValue(_template) is { } path ? Flags.ReadText(_template.Name, path) : null;
        var package = await new PackageSupply(session.Api).BringAsync(line.GetValue(flags.Package));
        spec["version"] = line.GetValue(flags.Version) ?? package?.Version;
        spec["package"] = package?.Id;
        spec["apiServerName"] = line.GetValue(_apiServer);
        spec["podSubnet"] = line.GetValue(_pods);
        spec["serviceSubnet"] = line.GetValue(_services);
        spec["virtualIp"] = line.GetValue(_vip);
        spec["extraSans"] = Flags.List(line, _sans) is [_, ..] sans ? sans : null;
        spec["floatingIp"] = line.GetValue(_floatingIp);
        spec["addOns"] = Flags.List(line, _addOns) is [_, ..] addOns ? addOns : null;
        spec["withoutAddOns"] = Flags.List(line, _withoutAddOns) is [_, ..] without ? without : null;
        spec["gatewayIp"] = line.GetValue(_gatewayIp);
        spec["loadBalancerIps"] = Flags.List(line, _loadBalancerIps) is [_, ..] ranges ? ranges : null;
        spec["metrics"] = line.GetValue(_metrics) ? true : null;
        spec["images"] = line.GetValue(_images) is [_, ..] files ? await ImageCommands.UploadAsync(session.Api, _images.Name, files) : null;
        spec["cniManifest"] = line.GetValue(_withoutCni) ? ClusterSpec.OwnNetwork : Manifest(package, Network(line));
        spec["podInterface"] = Interface(line.GetValue(_interface));
        spec["podMtu"] = line.GetValue(_mtu);
        spec["dataDirectory"] = line.GetValue(_data)?.TrimEnd('/');
        spec["workloadsOnMasters"] = line.GetResult(_workloads) is { Implicit: false } ? line.GetValue(_workloads) : null;
        spec["hardening"] = line.GetValue(_hardening);
        spec["kubeProxyMode"] = line.GetValue(_proxyMode);
        spec["allowCgroupV1"] = line.GetValue(flags.AllowCgroupV1) ? true : null;
        if (template is not null)
        {
            SealosTemplate.AddTo(spec, template, masters, Network(line) ?? "calico");
        }

        spec["virtualIp"] ??= OtherVirtualIp(spec["podSubnet"] as string, spec["serviceSubnet"] as string);
    }

    private void Check(ParseResult line)
    {
        const string OwnManifest = "Use --without-cni, and apply your own manifest with kubectl.";
        var refusal =
            (line.GetValue(flags.Version) ?? line.GetValue(flags.Package)) is null
                ? "Name a version with --version, or a package with --pkg-url."
            : Network(line) is not (null or "calico" or "flannel") ? $"--network: The panel installs calico and flannel. {OwnManifest}"
            : (line.GetValue(_ipip) == false || line.GetValue(_bgp)) && !line.GetValue(_withoutCni)
                ? $"{(line.GetValue(_bgp) ? _bgp.Name : _ipip.Name)}: The package's manifest decides the encapsulation. {OwnManifest}"
            : null;
        if (refusal is not null)
        {
            throw new CommandException(refusal);
        }

        foreach (var (option, why) in _needless.Where(n => line.GetValue(n.Option) is not null))
        {
            Terminal.Say($"Note: {option.Name} is not needed: {why}.");
        }
    }

    // Later versions of Sealos take Calico's autodetection methods. These two have an equivalent, and the panel explains the others.
    private static string? Interface(string? given) =>
        given?.Split('=', 2) switch
        {
            ["kubernetes-internal-ip"] => null,
            ["interface", var expressions] => expressions.Replace(',', '|'),
            _ => given,
        };

    // Calico is Sealos' default. The builder names a manifest after its network.
    private static string? Manifest(PackageAnswer? package, string? network) =>
        package is null
            ? (network is null ? null : $"conf/net/{network}.yaml")
            : package.CniManifests.FirstOrDefault(m => m.Contains(network ?? "calico", StringComparison.OrdinalIgnoreCase))
                ?? (
                    network is null
                        ? null
                        : throw new CommandException(
                            $"--network: {package.FileName} has no manifest named {network}. Leave the flag out, or use --without-cni."
                        )
                );

    // Sealos' own Service CIDR contains its virtual IP, which a Service could then get.
    private static string? OtherVirtualIp(params string?[] subnets)
    {
        var free = VirtualIps.FirstFree(VirtualIps.SecondInInit, ip =>
            !subnets.Any(s => IPNetwork.TryParse(s, out var subnet) && subnet.Contains(IPAddress.Parse(ip)))
        );
        if (free is not null && free != VirtualIps.Usual)
        {
            Terminal.Say(
                $"Note: The virtual IP is {free}, because a Service or pod could get {VirtualIps.Usual}. Choose another with --vip."
            );
        }

        return free;
    }
}
