using System.Net;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// A pasted list of hosts, one per line: <c>name address[:port] [user]</c>. Address and name may change places, as in <c>/etc/hosts</c>.
/// Blanks, tabs, commas or semicolons separate them, and a header row may name the columns of a table. A range
/// (<c>web1 10.0.0.21-10.0.0.25</c>, <c>node[1-5] 10.0.0.21-25</c>) adds several hosts. Ignores empty lines and <c>#</c> comments.
/// Another installer's file counts as a list too.
/// </summary>
public static class HostList
{
    /// <summary>The maximum number of hosts in a list.</summary>
    public const int MaxHosts = 2000;

    private const int MaxErrors = 20;

    /// <summary>Parses the list.</summary>
    /// <exception cref="InvalidInputException">A line is invalid. Each error names its line.</exception>
    public static IReadOnlyList<NewHost> Parse(string text) => [.. ParseCluster(text).Hosts.Select(h => h.Host)];

    /// <summary>Parses the list with its roles and CIDRs.</summary>
    /// <exception cref="InvalidInputException">A line is invalid. Each error names its line.</exception>
    public static ListedCluster ParseCluster(string text)
    {
        var list = HostListReader.Read(text, [], MaxErrors);
        InvalidInputException.ThrowIfAny(list.Errors);
        return list.Hosts.Count > 0 ? list.Cluster : throw new InvalidInputException("list", HostsMessages.HostListEmpty);
    }

    /// <summary>What the valid lines say.</summary>
    public static ListedCluster ValidPart(string text)
    {
        try
        {
            return HostListReader.Read(text, [], int.MaxValue).Cluster;
        }
        catch (InvalidInputException)
        {
            return new([]);
        }
    }

    /// <summary>The list as a field may show it: without passwords, and another installer's file as a table.</summary>
    /// <exception cref="InvalidInputException">The text is an invalid file of another installer.</exception>
    public static string WithoutPasswords(string text) => HostListReader.Read(text, [], int.MaxValue).Text;

    /// <summary>Separates the hosts that can be added from all other lines.</summary>
    /// <param name="inventory">The hosts that exist already.</param>
    /// <returns>The new hosts, and a list of the other lines, each below a comment with its error.</returns>
    /// <exception cref="InvalidInputException">The text is an invalid file of another installer.</exception>
    public static (IReadOnlyList<NewHost> Hosts, string Refused) Separate(string text, IReadOnlyList<Host> inventory)
    {
        var list = HostListReader.Read(text, inventory, int.MaxValue);
        return (list.Hosts, list.Errors.Count > 0 ? list.Rest : "");
    }

    /// <summary>The name of a host for which only the address was entered.</summary>
    public static string NameOf(string address) =>
        IPAddress.TryParse(address, out _) ? $"host-{address.Replace('.', '-').Replace(':', '-')}" : address;
}
