namespace ClusterPanel.Core.Hosts;

/// <summary>What an inventory sets for a host or a group.</summary>
internal sealed record HostVariables(string? Address = null, string? Port = null, string? User = null)
{
    /// <summary>Reads Ansible's variables, also by their older names.</summary>
    public static HostVariables OfAnsible(Func<string, string?> variable)
    {
        string? Either(string name) => variable($"ansible_ssh_{name}") ?? variable($"ansible_{name}");
        return new(Either("host"), Either("port"), Either("user"));
    }

    public HostVariables Over(HostVariables? defaults) => new(Address ?? defaults?.Address, Port ?? defaults?.Port, User ?? defaults?.User);
}
