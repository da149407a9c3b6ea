using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Which hosts can be members of a cluster. A host reports its own name and address, and the cluster's CA signs certificates for them. They
/// must therefore belong to nobody else.
/// </summary>
internal static class MemberRules
{
    /// <summary>Reports hosts whose name or address cannot be that of a node in the cluster.</summary>
    /// <param name="request">The request for the cluster.</param>
    /// <param name="hosts">Hosts with known facts.</param>
    /// <param name="role">The future role of the hosts.</param>
    /// <param name="errors">Receives the invalid fields.</param>
    public static void CheckClaims(ClusterRequest request, IEnumerable<Host> hosts, NodeRole role, List<FieldError> errors)
    {
        var field = role == NodeRole.ControlPlane ? "masters" : "workers";
        foreach (var host in hosts)
        {
            if (HostNameCheck.WhoseName(request, ClusterMember.NodeNameOf(host.Facts!), role) is { } owner)
            {
                errors.Add(new(field, ChangesMessages.HostNameReserved(host, host.Facts!.HostName, owner)) { IsInPreflight = true });
            }

            // Other checks report addresses in the Pod CIDR and in the Service CIDR.
            var address = ClusterMember.AddressOf(host, request)!;
            if (Ipv4Networks.IsReserved(address))
            {
                errors.Add(new(field, ChangesMessages.AddressReserved(host, address)));
            }
            else if (role == NodeRole.Worker && request.Settings.ExtraSans.Contains(address))
            {
                errors.Add(new(field, ChangesMessages.AddressOfApiServer(host, address)));
            }
        }
    }

    /// <summary>Reports hosts whose nodes cannot have the requested labels and taints.</summary>
    public static void CheckLabels(ClusterRequest request, IEnumerable<Host> hosts, List<FieldError> errors) =>
        errors.AddRange(
            hosts
                .Select(h => (Host: h, Why: NodeLabels.WhyInvalid(request.Labels.GetValueOrDefault(h.Id))))
                .Where(h => h.Why is not null)
                .Select(h => new FieldError("labels", ChangesMessages.LabelsInvalid(h.Host, h.Why!)))
        );

    /// <summary>Reports additional names of the API server that belong to a worker.</summary>
    /// <remarks>The CA signs a certificate for each worker's name and address. With it, the worker could pass for the API server.</remarks>
    /// <param name="names">The names and addresses.</param>
    /// <param name="workers">The cluster's workers.</param>
    public static IEnumerable<FieldError> CheckServerNames(IEnumerable<string> names, IEnumerable<ClusterMember> workers) =>
        names.SelectMany(n =>
            workers
                .Where(w => DnsName.Covers(n, w.NodeName) || n == w.Address)
                .Select(w => new FieldError("extraSans", ChangesMessages.NameOfWorker(n, w)))
        );

    /// <summary>
    /// A sentence for each member that the panel reaches at another address. Only the host itself claims the address in the cluster.
    /// </summary>
    public static IReadOnlyList<Message> ClaimedAddresses(IEnumerable<ClusterMember> members, IReadOnlyList<Host> inventory) =>
        [
            .. members
                .Join(inventory, m => m.HostId, h => h.Id, (m, h) => (Member: m, Host: h))
                .Where(x => x.Member.Address != x.Host.Address)
                .Select(x => ChangesMessages.AddressClaimed(x.Host, x.Member)),
        ];

    internal static List<Host> Choose(
        ClusterRequest request,
        List<Guid> ids,
        IReadOnlyList<Host> inventory,
        string field,
        List<FieldError> errors
    )
    {
        var chosen = new List<Host>();
        foreach (var id in ids.Distinct())
        {
            var host = inventory.FirstOrDefault(h => h.Id == id);
            if (host is null)
            {
                errors.Add(new(field, ChangesMessages.ChosenHostMissing));
            }
            else if (host.TrustedKey is null)
            {
                errors.Add(new(field, ChangesMessages.HostKeyNotApproved(host)));
            }
            else if (host.Facts is null)
            {
                errors.Add(new(field, ChangesMessages.FactsMissing(host)));
            }
            else if (HostNameCheck.IsHidden(host.Facts.HostName))
            {
                errors.Add(new(field, ChangesMessages.HostNameHidden(host)) { IsInPreflight = true });
            }
            else if (!HostNameCheck.IsNodeName(ClusterMember.NodeNameOf(host.Facts)))
            {
                errors.Add(new(field, ChangesMessages.HostNameInvalid(host, host.Facts.HostName)) { IsInPreflight = true });
            }
            else if (ClusterMember.AddressOf(host, request) is null)
            {
                errors.Add(
                    request.Addresses.TryGetValue(host.Id, out var address)
                        ? new("addresses", ChangesMessages.ChosenAddressMissing(host, address))
                        : new(field, ChangesMessages.AddressMissing(host))
                );
            }
            else
            {
                chosen.Add(host);
            }
        }

        return chosen;
    }

    internal static void CheckMembers(
        ClusterRequest request,
        List<Host> masters,
        List<Host> workers,
        OfflinePackage? package,
        List<FieldError> errors
    )
    {
        foreach (var both in masters.Intersect(workers))
        {
            errors.Add(new("workers", ChangesMessages.HostHasTwoRoles(both)));
        }

        var all = masters.Union(workers).ToList();
        foreach (var twins in all.GroupBy(h => ClusterMember.NodeNameOf(h.Facts!)).Where(g => g.Count() > 1))
        {
            errors.Add(new("masters", ChangesMessages.HostsShareName(twins, twins.Key)) { IsInPreflight = true });
        }

        foreach (var twins in all.GroupBy(h => ClusterMember.AddressOf(h, request)).Where(g => g.Count() > 1))
        {
            errors.Add(new("masters", ChangesMessages.HostsShareAddress(twins, twins.Key!)) { IsInPreflight = true });
        }

        foreach (var clones in all.Where(h => h.Facts!.MachineId.Length > 0).GroupBy(h => h.Facts!.MachineId).Where(g => g.Count() > 1))
        {
            errors.Add(new("masters", ChangesMessages.HostsShareMachineId(clones)) { IsInPreflight = true });
        }

        foreach (var other in all.Where(h => package is not null && h.Facts!.Architecture != package.Manifest.Architecture))
        {
            errors.Add(
                new("package", ChangesMessages.ArchitectureDiffers(other, other.Facts!.Architecture, package!.Manifest.Architecture))
                {
                    IsInPreflight = true,
                }
            );
        }
    }

    // A new host with the name or address of a member would take over the member's Node or etcd member.
    internal static void CheckAgainstMembers(
        ClusterRequest request,
        ClusterSpec spec,
        List<Host> hosts,
        string field,
        IReadOnlyList<Host> inventory,
        List<FieldError> errors
    )
    {
        foreach (var host in hosts)
        {
            var name = ClusterMember.NodeNameOf(host.Facts!);
            var address = ClusterMember.AddressOf(host, request);
            if (spec.Members.Any(m => m.HostId == host.Id))
            {
                errors.Add(new(field, ChangesMessages.AlreadyMember(host)));
            }
            else if (spec.IsNotCleaned(host.Id))
            {
                errors.Add(new(field, ChangesMessages.HostNotCleaned(host)));
            }
            else if (spec.Members.FirstOrDefault(m => m.NodeName == name) is { } twin)
            {
                errors.Add(new(field, ChangesMessages.NodeNameTaken(host, twin)));
            }
            else if (spec.Members.FirstOrDefault(m => m.Address == address) is { } neighbour)
            {
                errors.Add(new(field, ChangesMessages.AddressTaken(host, neighbour)));
            }
            else if (FindClone(host, spec, inventory) is { } clone)
            {
                errors.Add(new(field, ChangesMessages.MachineIdTaken(host, clone)));
            }
        }
    }

    private static Host? FindClone(Host host, ClusterSpec spec, IReadOnlyList<Host> inventory)
    {
        var machineId = host.Facts!.MachineId;
        if (machineId.Length == 0)
        {
            return null;
        }

        var ofCluster = spec.Members.Concat(spec.NotCleaned).Select(m => m.HostId).ToHashSet();
        return inventory.FirstOrDefault(h => h.Id != host.Id && ofCluster.Contains(h.Id) && h.Facts?.MachineId == machineId);
    }
}
