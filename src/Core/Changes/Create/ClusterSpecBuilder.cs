using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Creates the spec of a cluster from a request and the facts of its hosts and package.</summary>
public static class ClusterSpecBuilder
{
    /// <summary>Creates the spec of a new cluster.</summary>
    /// <param name="inventory">All hosts.</param>
    /// <param name="package">The selected package, or null if it does not exist.</param>
    /// <param name="takenNames">Names of the clusters that were not reset.</param>
    /// <exception cref="InvalidInputException">The request is invalid. The exception names every invalid field.</exception>
    public static ClusterSpec Build(
        ClusterRequest request,
        IReadOnlyList<Host> inventory,
        OfflinePackage? package,
        IEnumerable<string> takenNames
    )
    {
        var errors = ClusterRequestRules.Check(request).ToList();
        if (takenNames.Contains(request.Name, StringComparer.OrdinalIgnoreCase))
        {
            errors.Add(new("name", ChangesMessages.ClusterNameTaken(request.Name)));
        }

        if (package is null)
        {
            errors.Add(new("package", ChangesMessages.NoPackageChosen));
        }
        else if (package.Obstacle is { } obstacle)
        {
            errors.Add(new("package", obstacle));
        }
        else if (package.Manifest.Runtime == RuntimeKind.Docker && !package.Manifest.Version.Release.HasDockershim)
        {
            errors.Add(new("package", ChangesMessages.DockerNotSupported(package.Manifest.Version)));
        }

        if (
            package?.Manifest.Version is { } version
            && Enum.IsDefined(request.Settings.KubeProxyMode)
            && !version.Release.KubeProxyModes.Contains(request.Settings.KubeProxyMode)
        )
        {
            errors.Add(new("kubeProxyMode", ChangesMessages.KubeProxyModeNotStable(version, request.Settings.KubeProxyMode)));
        }

        var masters = MemberRules.Choose(request, request.MasterHostIds, inventory, "masters", errors);
        var workers = MemberRules.Choose(request, request.WorkerHostIds, inventory, "workers", errors);
        if (masters.Count == 0 && request.MasterHostIds.Count == 0)
        {
            errors.Add(new("masters", ChangesMessages.NoMasterChosen));
        }

        MemberRules.CheckMembers(request, masters, workers, package, errors);
        MemberRules.CheckClaims(request, masters, NodeRole.ControlPlane, errors);
        MemberRules.CheckClaims(request, workers, NodeRole.Worker, errors);
        List<Host> hosts = [.. masters, .. workers];
        MemberRules.CheckLabels(request, hosts, errors);
        CheckHosts(request, hosts, 0, errors);
        if (package is not null)
        {
            errors.AddRange(PodNetworkRules.Check(request, package, hosts));
        }

        var addOns = package is null ? [] : AddOnRules.ForCreation(request, package, errors);
        var own = package is null ? null : OwnConfiguration.Read(request.Settings.KubeadmConfiguration, package.Manifest.Version, errors);
        List<string> ownNames = [.. (own?.ServerNames ?? []).Except(request.Settings.ExtraSans)];
        List<string> sans = [.. request.Settings.ExtraSans, .. ownNames];
        var members = workers.Select(w => Member(request, w, NodeRole.Worker, null));
        List<FieldError> wrong =
        [
            // The request's own names were checked above.
            .. ClusterRequestRules.CheckSans(sans).Except(errors),
            .. MemberRules.CheckServerNames(ownNames, members),
        ];
        errors.AddRange(wrong.Select(e => e with { Field = OwnConfiguration.Field }));
        var balancers = workers.ToDictionary(w => w.Id, w => ChooseLoadBalancer(request, w, package, errors));
        InvalidInputException.ThrowIfAny(errors);

        var cni = PodNetworkRules.Choose(package!.Manifest, request.CniManifest)!;
        var spec = new ClusterSpec(request.Settings)
        {
            Name = request.Name,
            PackageId = package.Id,
            Version = package.Manifest.Version,
            IsSimulator = package.Manifest.IsSimulator,
            Members =
            [
                .. masters.Select(h => Member(request, h, NodeRole.ControlPlane, null)),
                .. workers.Select(h => Member(request, h, NodeRole.Worker, balancers[h.Id])),
            ],
            HasKeptMasters = true,
            ExtraSans = sans,
            Hardening = HardenedSettings.For(request.Settings.Hardening, package.Manifest.Version),
            Runtime = package.Manifest.Runtime,
            CgroupDriver = ContainerRuntimes.DriverFor(package.Manifest.Runtime, hosts.Select(h => h.Facts!)),
            AddOns = addOns.Count > 0 ? addOns : null,
            CniManifest = cni,
            PodMtu = PodNetworkRules.PodMtu(request, package.Manifest, cni, hosts),
        };
        spec = OwnConfiguration.Store(own, spec);
        InvalidInputException.ThrowIfAny([
            .. SettingsRules.Check(spec),
            .. SharedIp.All.SelectMany(ip => FloatingIpRules.CheckCluster(ip, spec)),
        ]);
        InvalidInputException.ThrowIfAny([.. LoadBalancerRules.CheckHosts(spec, inventory)]);
        return spec;
    }

    /// <summary>Adds members to the spec of a cluster.</summary>
    /// <param name="spec">The current spec.</param>
    /// <param name="masters">IDs of hosts that become masters, in the order in which they join.</param>
    /// <param name="workers">IDs of hosts that become workers.</param>
    /// <param name="inventory">All hosts.</param>
    /// <param name="package">A package of the cluster's version, or null if there is none.</param>
    /// <param name="addresses">The addresses that other nodes use, by host ID, if the user has chosen them.</param>
    /// <param name="labels">The labels and taints of the new members, by host ID.</param>
    /// <exception cref="InvalidInputException">The request is invalid. The exception names every invalid field.</exception>
    public static ClusterSpec Extend(
        ClusterSpec spec,
        IEnumerable<Guid> masters,
        IEnumerable<Guid> workers,
        IReadOnlyList<Host> inventory,
        OfflinePackage? package,
        IReadOnlyDictionary<Guid, string>? addresses = null,
        IReadOnlyDictionary<Guid, string>? labels = null
    )
    {
        var errors = new List<FieldError>();
        var request = new ClusterRequest(spec)
        {
            Addresses = new(addresses ?? new Dictionary<Guid, string>()),
            Labels = new(labels ?? new Dictionary<Guid, string>()),
        };
        if (package is null)
        {
            errors.Add(NoPackage(spec));
        }
        else if (package.Obstacle is { } obstacle)
        {
            errors.Add(new("package", obstacle));
        }
        else if (package.Manifest.Runtime != spec.Runtime)
        {
            errors.Add(new("package", ChangesMessages.RuntimeDiffers(package.Manifest.Runtime, spec.Runtime)));
        }

        var newMasters = MemberRules.Choose(request, [.. masters], inventory, "masters", errors);
        var newWorkers = MemberRules.Choose(request, [.. workers], inventory, "workers", errors);
        if (newMasters.Count + newWorkers.Count == 0 && errors.Count == 0)
        {
            errors.Add(new("workers", ChangesMessages.NoHostChosen));
        }

        MemberRules.CheckMembers(request, newMasters, newWorkers, package, errors);
        MemberRules.CheckAgainstMembers(request, spec, newMasters, "masters", inventory, errors);
        MemberRules.CheckAgainstMembers(request, spec, newWorkers, "workers", inventory, errors);
        MemberRules.CheckClaims(request, newMasters, NodeRole.ControlPlane, errors);
        MemberRules.CheckClaims(request, newWorkers, NodeRole.Worker, errors);
        MemberRules.CheckLabels(request, [.. newMasters, .. newWorkers], errors);
        errors.AddRange(ClusterRequestRules.CheckNetwork(spec));
        errors.AddRange(PodNetworkRules.CheckInterface(spec.PodInterface, newMasters, "masters"));
        errors.AddRange(PodNetworkRules.CheckInterface(spec.PodInterface, newWorkers, "workers"));
        errors.AddRange(LoadBalancerRules.CheckFree(spec, [.. newMasters, .. newWorkers]));
        CheckHosts(request, [.. newMasters, .. newWorkers], spec.Members.Count, errors);
        var balancers = newWorkers.ToDictionary(w => w.Id, w => ChooseLoadBalancer(request, w, package, errors));
        InvalidInputException.ThrowIfAny(errors);

        return spec with
        {
            PackageId = package!.Id,
            Members =
            [
                .. spec.ControlPlane,
                .. newMasters.Select(h => Member(request, h, NodeRole.ControlPlane, null)),
                .. spec.Workers,
                .. newWorkers.Select(h => Member(request, h, NodeRole.Worker, balancers[h.Id])),
            ],
        };
    }

    /// <summary>Chooses the load balancers of workers that already are nodes, and so get no tools from a package.</summary>
    /// <exception cref="InvalidInputException">A worker supports none.</exception>
    internal static ClusterSpec WithLoadBalancers(ClusterSpec spec, IReadOnlyList<Host> hosts)
    {
        List<FieldError> errors = [];
        var workers = spec
            .Workers.Select(worker =>
            {
                var (kind, reason) = ChooseLoadBalancer(new(spec), hosts.Single(h => h.Id == worker.HostId), null, errors);
                return worker with { LoadBalancer = kind, LoadBalancerReason = reason };
            })
            .ToList();
        InvalidInputException.ThrowIfAny(errors);
        return spec with { Members = [.. spec.ControlPlane, .. workers] };
    }

    /// <summary>The error if no package of the cluster's version is registered.</summary>
    internal static FieldError NoPackage(ClusterSpec spec) => new("package", ChangesMessages.PackageMissing(spec.Version));

    private static ClusterMember Member(
        ClusterRequest request,
        Host host,
        NodeRole role,
        (LoadBalancerKind Kind, Message Reason)? balancer
    ) =>
        new(
            host.Id,
            host.Name,
            ClusterMember.NodeNameOf(host.Facts!),
            ClusterMember.AddressOf(host, request)!,
            role,
            balancer?.Kind,
            balancer?.Reason
        )
        {
            GeneratedName = host.Facts!.GeneratedName,
            Labels = NodeLabels.Change(null, request.Labels.GetValueOrDefault(host.Id, "")),
        };

    private static void CheckHosts(ClusterRequest request, List<Host> hosts, int members, List<FieldError> errors)
    {
        IPNetwork? pods = Ipv4Networks.TryParse(request.Settings.PodSubnet, out var subnet) ? subnet : null;
        IPNetwork? services = Ipv4Networks.TryParse(request.Settings.ServiceSubnet, out subnet) ? subnet : null;

        // Each node gets a /24 of the Pod CIDR, the controller manager's default (node-cidr-mask-size).
        if (pods is { PrefixLength: <= 24 } forPods)
        {
            var maxNodes = 1L << (24 - forPods.PrefixLength);
            var nodes = members + hosts.Count;
            if (maxNodes < nodes)
            {
                errors.Add(new("podSubnet", ChangesMessages.PodCidrTooSmall(forPods, maxNodes, nodes)));
            }
        }

        foreach (var host in hosts)
        {
            var nodeAddress = ClusterMember.AddressOf(host, request);
            // Preflight reports the interfaces of an earlier cluster, and another range would not help. The node's address always counts.
            var networks = host.Facts!.Addresses.Select(a => a.Split(' '))
                .Where(a => !InterfacesCheck.IsOfCluster(a[0]) || a[^1].Split('/')[0] == nodeAddress)
                .Select(a => a[^1])
                .Select(a => a.Contains('/') ? a : a + "/32")
                .Where(a => Ipv4Networks.TryParse(a, out _));
            foreach (var text in networks)
            {
                var network = Ipv4Networks.Parse(text);
                var address = text.Split('/')[0];
                if (pods is { } pod && pod.Contains(address))
                {
                    errors.Add(new("podSubnet", ChangesMessages.HostInPodCidr(host, address, pod)));
                }

                if (services is { } service && service.Contains(address))
                {
                    errors.Add(new("serviceSubnet", ChangesMessages.HostInServiceCidr(host, address, service)));
                }

                // A worker of an earlier cluster can still have the virtual IP on an interface. It must only not be the node's address.
                if (
                    network.Contains(request.Settings.VirtualIp) && (network.PrefixLength < 32 || nodeAddress == request.Settings.VirtualIp)
                )
                {
                    errors.Add(new("virtualIp", ChangesMessages.VirtualIpInHostNetwork(host, network)));
                }
            }
        }
    }

    private static (LoadBalancerKind Kind, Message Reason) ChooseLoadBalancer(
        ClusterRequest request,
        Host worker,
        OfflinePackage? package,
        List<FieldError> errors
    )
    {
        var facts = worker.Facts!.WithToolsOfPanel();
        var kind = facts.Choose(request, package);
        if (!facts.CanServe(kind, package))
        {
            var why =
                kind == LoadBalancerKind.Ipvs
                    ? ChangesMessages.IpvsUnavailable(worker.Name)
                    : ChangesMessages.NftablesUnavailable(worker.Name);
            // Users can correct their own choice at its field.
            errors.Add(new("loadBalancer", why) { IsInPreflight = request.Settings.LoadBalancer is null });
        }

        var reason = kind switch
        {
            _ when request.Settings.LoadBalancer is not null => ChangesMessages.LoadBalancerRequested,
            LoadBalancerKind.Ipvs when worker.Facts!.Commands.Contains("ipvsadm") => ChangesMessages.IpvsadmInstalled,
            LoadBalancerKind.Ipvs when facts.Commands.Contains("ipvsadm") => ToolMessages.IpvsadmFromPanel,
            LoadBalancerKind.Ipvs => ChangesMessages.IpvsadmInPackage,
            _ when request.Settings.KubeProxyMode == KubeProxyMode.Nftables => ChangesMessages.KubeProxyUsesNftables,
            _ when facts.HasIpvs => ChangesMessages.IpvsadmMissing,
            _ => ChangesMessages.KernelWithoutIpvs,
        };
        return (kind, reason);
    }
}
