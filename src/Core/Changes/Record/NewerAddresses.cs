using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes over the floating IPs that nodes have got or given up after the record.</summary>
internal static class NewerAddresses
{
    public static async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, StoredRequests requests, CancellationToken cancellationToken)
    {
        foreach (var ip in SharedIp.All)
        {
            var recorded = ip.AddressIn(record.Spec);
            if (await FindNewerAsync(ip, record, requests, cancellationToken) is { } address)
            {
                record = record.Taking(ip.With(record.Spec, address), InstalledMessages.TakesAddress(ip.Text, address));
            }
            else if (recorded is not null && await IsGivenUpAsync(ip, record, requests, cancellationToken))
            {
                record = record.Taking(ip.With(record.Spec, null), InstalledMessages.DropsAddress(ip.Text, recorded));
            }
        }

        // Without a worker, a repair would otherwise take the gateway IP from the last nodes that have it.
        var mastersServe = record.Nodes.Any(n => n.Node.Role == NodeRole.ControlPlane && n.Shares.ContainsKey(SharedIp.Gateway));
        return mastersServe && record.Spec is { WorkloadsOnMasters: false, GatewayIp: not null }
            ? record.Taking(record.Spec with { WorkloadsOnMasters = true }, InstalledMessages.TakesWorkloads)
            : record;
    }

    private static async Task<string?> FindNewerAsync(
        SharedIp ip,
        CaughtUpRecord record,
        StoredRequests requests,
        CancellationToken cancellationToken
    )
    {
        var suited = record.Nodes.Where(n => ip.IsSharedBy(ip.With(record.Spec, ""), n.Node)).ToList();
        var shared = suited.ConvertAll(n => n.Shares.GetValueOrDefault(ip));
        foreach (var address in shared.OfType<string>().Distinct().Where(a => a != ip.AddressIn(record.Spec)))
        {
            // A request can have brought back an address that an earlier one had removed.
            var isEverywhere = shared.Count > 1 && shared.TrueForAll(a => a == address);
            if (isEverywhere || !await requests.HasRemovedAsync(KindOf(ip), spec => ip.AddressIn(spec) == address, cancellationToken))
            {
                return address;
            }
        }

        return null;
    }

    // A node also lacks the unit if its installation has failed. Then it has released nothing, and a repair installs it.
    private static async Task<bool> IsGivenUpAsync(
        SharedIp ip,
        CaughtUpRecord record,
        StoredRequests requests,
        CancellationToken cancellationToken
    )
    {
        var address = ip.AddressIn(record.Spec);
        var suited = record.Nodes.Where(n => ip.IsSharedBy(record.Spec, n.Node)).ToList();
        if (!suited.Exists(n => n.Released.GetValueOrDefault(ip) == address))
        {
            return false;
        }

        var stopped = await requests.FindStoppedAsync(KindOf(ip), cancellationToken);
        return stopped is null ? suited.TrueForAll(n => !n.Shares.ContainsKey(ip)) : ip.AddressIn(stopped) is null;
    }

    private static DeploymentKind KindOf(SharedIp ip) =>
        ip == SharedIp.Api ? DeploymentKind.ChangeFloatingIp : DeploymentKind.ChangeGatewayIp;
}
