using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>The CIDRs among the variables of an inventory. Each playbook has its own names for them.</summary>
internal static partial class AnsibleNetworks
{
    public static void AddIfNetwork(this HostListTable table, int line, string variable, string? value)
    {
        // "pod_network" can also name a plugin.
        if (Pattern().Match(variable) is { Success: true } match && (!match.Groups["vague"].Success || value?.Contains('/') == true))
        {
            table.AddNetworks(line, match.Groups["service"].Success ? null : value, match.Groups["service"].Success ? value : null);
        }
    }

    // A cluster's "network" or "subnet" is usually that of its hosts.
    [GeneratedRegex(
        "^(?:(?:kube|k[038]s|kubernetes|kubeadm|rke2?)_?)?(?:cluster_?cidr|(?:cluster_?)?(?:pods?|(?<service>services?|svc))_?"
            + "(?:(?:net(?:work)?_?)?(?:cidr|subnet|addresses)|(?:cluster_?)?(?:ip_?)?range|(?<vague>net(?:work)?)))$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Pattern();
}
