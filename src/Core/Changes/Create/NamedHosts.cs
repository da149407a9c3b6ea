using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Changes;

/// <summary>Hosts as clients name them: by ID, name, address or range.</summary>
public static class NamedHosts
{
    /// <summary>Finds hosts of the inventory. Of another installer's file, only those with the role count.</summary>
    /// <exception cref="InvalidInputException">A host is not in the inventory.</exception>
    public static List<Guid> Find(IReadOnlyList<string>? names, IReadOnlyList<Host> inventory, string field, NodeRole? role = null)
    {
        CheckCount(names?.Count, field);
        var ids = new List<Guid>();
        foreach (var name in names ?? [])
        {
            if (Guid.TryParse(name, out var id) && inventory.Any(h => h.Id == id))
            {
                ids.Add(id);
                continue;
            }

            try
            {
                var (hosts, unknown) = HostChoice.Find(name, inventory, role);
                ids.AddRange(hosts.Select(h => h.Id));
                CheckCount(ids.Count, field);
                if (unknown.Count > 0)
                {
                    throw new InvalidInputException(field, RequestMessages.HostsUnknown(Some(unknown)));
                }
            }
            catch (InvalidInputException e) when (e.Errors[0].Field != field)
            {
                throw new InvalidInputException(field, e.Reason);
            }
        }

        return [.. ids.Distinct()];
    }

    /// <summary>Sets the hosts of a request, with their addresses and labels.</summary>
    /// <exception cref="InvalidInputException">A host is unknown, or has an address or labels without being one of the nodes.</exception>
    internal static void Choose(ClusterRequest request, INodesDefinition nodes, IReadOnlyList<Host> inventory)
    {
        request.MasterHostIds = Find(nodes.Masters, inventory, "masters", NodeRole.ControlPlane);
        request.WorkerHostIds = Find(nodes.Workers, inventory, "workers", NodeRole.Worker);
        List<Guid> chosen = [.. request.MasterHostIds, .. request.WorkerHostIds];
        request.Addresses = Choices("addresses", nodes.Addresses, inventory, chosen);
        request.Labels = Choices("labels", nodes.Labels?.ToDictionary(l => l.Key, l => Words(l.Value)), inventory, chosen);
    }

    /// <summary>A list of labels and taints as one text.</summary>
    public static string Words(IReadOnlyList<string>? labels) => string.Join(' ', labels ?? []);

    /// <summary>Finds members of a cluster by ID, or by the name or address of host or node.</summary>
    /// <exception cref="InvalidInputException">A host is not a member.</exception>
    public static List<Guid> Members(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, cluster.Spec.Members, field, RequestMessages.NotANode(cluster.Name));

    /// <summary>
    /// Finds hosts among all that belong to the cluster: its members, and those that left without being cleaned.
    /// </summary>
    /// <exception cref="InvalidInputException">A host does not belong to the cluster.</exception>
    public static List<Guid> All(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, [.. cluster.Spec.Members, .. cluster.Spec.NotCleaned], field, RequestMessages.NotAHost(cluster.Name));

    /// <summary>
    /// Finds hosts that left a cluster without being cleaned. Members are ignored, because one may have the same node name or address.
    /// </summary>
    /// <exception cref="InvalidInputException">The cluster's list has no such host.</exception>
    public static List<Guid> Left(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, cluster.Spec.NotCleaned, field, RequestMessages.NotAFormerHost(cluster.Name));

    private static List<Guid> Ids(IReadOnlyList<string>? names, IReadOnlyList<ClusterMember> members, string field, Message problem)
    {
        CheckCount(names?.Count, field);
        // The name in the inventory takes precedence over the node's name.
        Func<ClusterMember, string>[] keys =
        [
            m => m.HostId.ToString(),
            m => m.HostName,
            m => m.GeneratedName ?? m.HostName,
            m => m.NodeName,
            m => m.Address,
        ];
        return [.. (names ?? []).Select(IdOf)];

        Guid IdOf(string name)
        {
            var matches = keys.SelectMany(key => members.Where(m => key(m) == name));
            var member = matches.FirstOrDefault()
                ?? throw new InvalidInputException(field, RequestMessages.HostInvalid(InputText.Shown(name), problem));
            return member.HostId;
        }
    }

    private static Dictionary<Guid, string> Choices(
        string field,
        IReadOnlyDictionary<string, string>? choices,
        IReadOnlyList<Host> inventory,
        List<Guid> chosen
    )
    {
        CheckCount(choices?.Count, field);
        var found = new Dictionary<Guid, string>();
        foreach (var (name, choice) in choices ?? new Dictionary<string, string>())
        {
            // JSON can contain null in place of the text.
            if (Find([name], inventory, field) is not [var id] || !chosen.Contains(id) || !found.TryAdd(id, choice ?? ""))
            {
                throw new InvalidInputException(field, RequestMessages.HostNotChosenOnce(InputText.Shown(name)));
            }
        }

        return found;
    }

    private static void CheckCount(int? count, string field)
    {
        if (count > HostList.MaxHosts)
        {
            throw new InvalidInputException(field, RequestMessages.TooManyHosts(HostList.MaxHosts));
        }
    }

    private static Message Some(IReadOnlyList<string> names)
    {
        const int MaxShown = 10;
        return string.Join(", ", names.Take(MaxShown).Select(InputText.Shown))
            + (names.Count > MaxShown ? RequestMessages.AndMore(names.Count - MaxShown) : "");
    }
}
