using System.Globalization;
using System.Net;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Hosts;

/// <summary>Finds hosts for users who have no list of them.</summary>
public sealed class HostScanService(IAccess access, IHostStore hosts, IHostSessions sessions, IAuditStore audit)
{
    private const int SshPort = 22;
    private const int ShortestPrefix = 22;
    private const int Width = 100;

    /// <summary>Finds the SSH servers in a network that are not in the inventory. The panel sends them no secret.</summary>
    /// <param name="network">A private IPv4 network, with the port if it is not 22: <c>10.0.0.0/24</c>, <c>10.0.0.0/24:2222</c>.</param>
    /// <returns>Their addresses in order, as lines of a host list.</returns>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    /// <exception cref="InvalidInputException">Field "network" is invalid.</exception>
    public async Task<IReadOnlyList<string>> ScanAsync(string? network, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (range, port) = Parse(network ?? "");
        var target = HostsMessages.AuditedNetwork(range, port);
        await audit.AddAsync(actor.Asked("host.scan", target), cancellationToken);
        var known = (await hosts.ListAsync(cancellationToken)).Where(h => h.Port == port).Select(h => h.Address).ToHashSet();
        var addresses = Addresses(range).Where(a => !known.Contains(a)).ToList();
        var isServer = new bool[addresses.Count];
        await Parallel.ForAsync(
            0,
            addresses.Count,
            new ParallelOptions { MaxDegreeOfParallelism = Width, CancellationToken = cancellationToken },
            async (i, token) => isServer[i] = await sessions.IsSshServerAsync(addresses[i], port, token)
        );
        List<string> found =
        [
            .. addresses
                .Where((_, i) => isServer[i])
                .Select(a => port == SshPort ? a : string.Create(CultureInfo.InvariantCulture, $"{a}:{port}")),
        ];
        await audit.AddAsync(actor.Did("host.scan", target, null, string.Join(", ", found)), cancellationToken);
        return found;
    }

    private static (IPNetwork Range, int Port) Parse(string text)
    {
        var (parts, port) = (text.Trim().Split(':'), SshPort);
        if (
            parts.Length > 2
            || !Ipv4Networks.TryParse(parts[0], out var range)
            || (parts.Length == 2 && !int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out port))
            || port is < 1 or > 65535
        )
        {
            throw new InvalidInputException("network", HostsMessages.ScanInvalid);
        }

        // A typing error must not make the panel connect to the servers of others.
        return !range.IsPrivate() ? throw new InvalidInputException("network", HostsMessages.ScanNotPrivate)
            : range.PrefixLength < ShortestPrefix ? throw new InvalidInputException("network", HostsMessages.ScanTooLarge(ShortestPrefix))
            : (range, port);
    }

    // The first and the last address of a network belong to no host.
    private static IEnumerable<string> Addresses(IPNetwork range)
    {
        var count = 1 << (32 - range.PrefixLength);
        var edge = count > 2 ? 1 : 0;
        return Enumerable.Range(edge, count - (2 * edge)).Select(i => range.AddressAt(i));
    }
}
