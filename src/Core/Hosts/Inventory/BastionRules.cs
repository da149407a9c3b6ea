namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Rules for bastions: hosts of the inventory through which the panel reaches others. One bastion is enough, so a bastion has none itself.
/// </summary>
internal static class BastionRules
{
    /// <summary>Why hosts cannot be reached through these bastions.</summary>
    /// <param name="bastionIds">IDs of the bastions. Null stands for a direct connection.</param>
    /// <param name="host">The changed host, or null for new ones.</param>
    /// <param name="inventory">All hosts.</param>
    public static IEnumerable<FieldError> Check(IEnumerable<Guid?> bastionIds, Host? host, IReadOnlyList<Host> inventory)
    {
        foreach (var id in bastionIds.OfType<Guid>().Distinct())
        {
            if (inventory.FirstOrDefault(h => h.Id == id && h.Id != host?.Id) is not { } bastion)
            {
                yield return new("bastionId", HostsMessages.BastionMissing);
            }
            else if (bastion.BastionId is not null)
            {
                yield return new("bastionId", HostsMessages.BastionIndirect(bastion));
            }
            else if (host is not null && Behind(host, inventory) is { } other)
            {
                yield return new("bastionId", HostsMessages.BastionOfOthers(host, other));
            }
        }
    }

    /// <summary>A host that the panel reaches through this one, or null.</summary>
    public static Host? Behind(Host bastion, IReadOnlyList<Host> inventory) => inventory.FirstOrDefault(h => h.BastionId == bastion.Id);
}
