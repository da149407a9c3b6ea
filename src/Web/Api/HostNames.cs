using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Api;

/// <summary>Hosts as clients name them: by ID, name, address or range.</summary>
internal static class HostNames
{
    /// <summary>Finds hosts of the inventory.</summary>
    /// <exception cref="InvalidInputException">A host is not in the inventory.</exception>
    public static List<Guid> Find(IReadOnlyList<string>? names, IReadOnlyList<Host> inventory, string field)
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
                var (hosts, unknown) = HostChoice.Find(name, inventory);
                ids.AddRange(hosts.Select(h => h.Id));
                CheckCount(ids.Count, field);
                if (unknown.Count > 0)
                {
                    throw new InvalidInputException(field, ApiMessages.HostsUnknown(Some(unknown), ApiRoutes.Root));
                }
            }
            catch (InvalidInputException e) when (e.Errors[0].Field != field)
            {
                throw new InvalidInputException(field, e.Reason);
            }
        }

        return [.. ids.Distinct()];
    }

    /// <summary>Finds the hosts for which a request chooses the address that other nodes use.</summary>
    /// <param name="addresses">Addresses by ID, name or address of the host.</param>
    /// <param name="inventory">All hosts.</param>
    /// <param name="chosen">The masters and workers of the request.</param>
    /// <exception cref="InvalidInputException">A host is not one of them, or occurs twice.</exception>
    public static Dictionary<Guid, string> Addresses(
        IReadOnlyDictionary<string, string>? addresses,
        IReadOnlyList<Host> inventory,
        IReadOnlyCollection<Guid> chosen
    ) => Choices("addresses", addresses, inventory, chosen);

    /// <summary>Finds the hosts for which a request chooses labels and taints.</summary>
    /// <param name="labels">Labels and taints by ID, name or address of the host.</param>
    /// <param name="inventory">All hosts.</param>
    /// <param name="chosen">The masters and workers of the request.</param>
    /// <exception cref="InvalidInputException">A host is not one of them, or occurs twice.</exception>
    public static Dictionary<Guid, string> Labels(
        IReadOnlyDictionary<string, IReadOnlyList<string>>? labels,
        IReadOnlyList<Host> inventory,
        IReadOnlyCollection<Guid> chosen
    ) =>
        Choices(
            "labels",
            (labels ?? new Dictionary<string, IReadOnlyList<string>>()).ToDictionary(l => l.Key, l => Words(l.Value)),
            inventory,
            chosen
        );

    /// <summary>A list of labels and taints as one text.</summary>
    public static string Words(IReadOnlyList<string>? labels) => string.Join(' ', labels ?? []);

    /// <summary>Finds members of a cluster by ID, or by the name or address of host or node.</summary>
    /// <exception cref="InvalidInputException">A host is not a member.</exception>
    public static List<Guid> Members(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, cluster.Spec.Members, field, ApiMessages.NotANode(cluster.Name));

    /// <summary>
    /// Does the same among all hosts that belong to the cluster: its members, and those that left without being cleaned.
    /// </summary>
    /// <exception cref="InvalidInputException">A host does not belong to the cluster.</exception>
    public static List<Guid> All(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, [.. cluster.Spec.Members, .. cluster.Spec.NotCleaned], field, ApiMessages.NotAHost(cluster.Name));

    /// <summary>
    /// Finds hosts that left a cluster without being cleaned. Members are ignored, because one may have the same node name or address.
    /// </summary>
    /// <exception cref="InvalidInputException">The cluster's list has no such host.</exception>
    public static List<Guid> Left(IReadOnlyList<string>? names, Cluster cluster, string field) =>
        Ids(names, cluster.Spec.NotCleaned, field, ApiMessages.NotAFormerHost(cluster.Name));

    private static List<Guid> Ids(IReadOnlyList<string>? names, IReadOnlyList<ClusterMember> members, string field, Message problem)
    {
        CheckCount(names?.Count, field);
        // The name in the inventory takes precedence over the node's name.
        Func<ClusterMember, string>[] keys = [m => m.HostId.ToString(), m => m.HostName, m => m.NodeName, m => m.Address];
        return
        [
            .. (names ?? []).Select(name =>
                keys.Select(key => members.FirstOrDefault(m => key(m) == name)).FirstOrDefault(m => m is not null)?.HostId
                ?? throw new InvalidInputException(field, ApiMessages.HostInvalid(InputText.Shown(name), problem))
            ),
        ];
    }

    private static Dictionary<Guid, string> Choices(
        string field,
        IReadOnlyDictionary<string, string>? choices,
        IReadOnlyList<Host> inventory,
        IReadOnlyCollection<Guid> chosen
    )
    {
        CheckCount(choices?.Count, field);
        var found = new Dictionary<Guid, string>();
        foreach (var (name, choice) in choices ?? new Dictionary<string, string>())
        {
            // JSON can contain null in place of the text.
            if (Find([name], inventory, field) is not [var id] || !chosen.Contains(id) || !found.TryAdd(id, choice ?? ""))
            {
                throw new InvalidInputException(field, ApiMessages.HostNotChosenOnce(InputText.Shown(name)));
            }
        }

        return found;
    }

    private static void CheckCount(int? count, string field)
    {
        if (count > HostList.MaximumHosts)
        {
            throw new InvalidInputException(field, ApiMessages.TooManyHosts(HostList.MaximumHosts));
        }
    }

    private static Message Some(IReadOnlyList<string> names)
    {
        const int MaxShown = 10;
        return string.Join(", ", names.Take(MaxShown).Select(InputText.Shown))
            + (names.Count > MaxShown ? ApiMessages.AndMore(names.Count - MaxShown) : "");
    }
}
