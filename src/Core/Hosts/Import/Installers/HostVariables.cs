namespace ClusterPanel.Core.Hosts;

/// <summary>What an inventory sets for a host or a group.</summary>
internal sealed record HostVariables(string? Address = null, string? Port = null, string? User = null)
{
    // Playbooks that list hosts by their addresses have such a variable.
    private static readonly string[] NameVariables = ["k8s_nodename", "kube_override_hostname", "node_name", "nodename", "hostname"];

    public string? Name { get; init; }

    /// <summary>How the installer reaches the host, such as "ssh" or "local".</summary>
    public string? Connection { get; init; }

    /// <summary>Reads Ansible's variables, also by their older names.</summary>
    public static HostVariables FromAnsible(Func<string, string?> variable)
    {
        string? Either(string name) => variable($"ansible_ssh_{name}") ?? variable($"ansible_{name}");
        return new(Either("host"), Either("port"), Either("user"))
        {
            Name = NameVariables.Select(variable).FirstOrDefault(n => n is not null),
            Connection = variable("ansible_connection"),
        };
    }

    public HostVariables Over(HostVariables? defaults) =>
        new(Address ?? defaults?.Address, Port ?? defaults?.Port, User ?? defaults?.User)
        {
            Name = Name ?? defaults?.Name,
            Connection = Connection ?? defaults?.Connection,
        };
}
