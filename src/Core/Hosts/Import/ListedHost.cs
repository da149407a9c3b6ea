using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Hosts;

/// <summary>A host of a list, with the role that the list gives it, if any.</summary>
public sealed record ListedHost(NewHost Host, NodeRole? Role)
{
    /// <summary>This host in the inventory, or null. Many files have a node1, so a name counts only in place of an address.</summary>
    public Host? In(IReadOnlyList<Host> inventory) =>
        inventory.FirstOrDefault(h => h.Port == Host.Port && h.Address.Equals(Host.Address, StringComparison.OrdinalIgnoreCase))
        ?? inventory.FirstOrDefault(h => h.IsCalled(Host.Address));
}
