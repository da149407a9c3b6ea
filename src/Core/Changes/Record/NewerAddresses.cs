using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes over the floating IPs that nodes have got or given up after the record.</summary>
internal sealed class NewerAddresses(StoredRequests requests)
{
    public async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, CancellationToken cancellationToken)
    {
        foreach (var ip in SharedIp.All)
        {
            record = await AddAsync(ip, record, cancellationToken);
        }

        // Without a worker, a repair would otherwise take the gateway IP from the last nodes that have it.
        var takesWorkloads =
            record.Spec is { WorkloadsOnMasters: false, GatewayIp: { } gateway }
            && await MastersServeAsync(record, gateway, cancellationToken);
        return takesWorkloads ? record.Taking(record.Spec with { WorkloadsOnMasters = true }, InstalledMessages.TakesWorkloads) : record;
    }

    private async Task<CaughtUpRecord> AddAsync(SharedIp ip, CaughtUpRecord record, CancellationToken cancellationToken)
    {
        var recorded = ip.AddressIn(record.Spec);
        var stopped = await requests.FindStoppedAsync(KindOf(ip), cancellationToken);
        List<string> disputed = [];
        foreach (
            var address in record.Nodes.Select(n => n.Shares.GetValueOrDefault(ip)).OfType<string>().Where(a => a != recorded).Distinct()
        )
        {
            bool Has(InstalledOnNode node) => node.Shares.GetValueOrDefault(ip) == address;

            var wanted = ip.With(record.Spec, address);
            var mastersServe = ip == SharedIp.Gateway && await MastersServeAsync(record, address, cancellationToken);
            var shared = wanted with { WorkloadsOnMasters = wanted.WorkloadsOnMasters || mastersServe };
            var sharing = record.Among(ip.NodesIn(shared));
            var isRequested = stopped is not null && ip.AddressIn(stopped) == address && sharing.Responding.Any(Has);
            if ((isRequested || sharing.Confirm(Has)) && IsValid(ip, shared))
            {
                return record.Taking(wanted, InstalledMessages.TakesAddress(ip.Text, address));
            }

            // Nobody can contradict the only node that shares an address, so the record does.
            var isOdd = sharing.Count <= 1 || !sharing.Responding.Any(Has) || sharing.Refute(Has);
            if (!isOdd && !await requests.HasRemovedAsync(KindOf(ip), spec => ip.AddressIn(spec) == address, cancellationToken))
            {
                disputed.Add(address);
            }
        }

        if (disputed is [var first, ..])
        {
            return record.Noting(InstalledMessages.AddressDisputed(ip.Text, first)) with
            {
                DisputedAddresses = [.. record.DisputedAddresses, ip],
            };
        }

        return recorded is not null && IsGivenUp(ip, record, stopped)
            ? record.Taking(ip.With(record.Spec, null), InstalledMessages.DropsAddress(ip.Text, recorded))
            : record;
    }

    private async Task<bool> MastersServeAsync(CaughtUpRecord record, string address, CancellationToken cancellationToken)
    {
        bool Has(InstalledOnNode node) => node.Shares.GetValueOrDefault(SharedIp.Gateway) == address;

        return record.Masters.Confirm(Has)
            || (
                record.Masters.Responding.Any(Has)
                && await requests.FindStoppedAsync(DeploymentKind.ChangeSettings, cancellationToken) is { WorkloadsOnMasters: true }
            );
    }

    private static bool IsValid(SharedIp ip, ClusterSpec spec) =>
        !FloatingIpRules.Check(ip, spec).Concat(FloatingIpRules.CheckCluster(ip, spec)).Any();

    // A node also lacks the unit if its installation has failed. Then it has released nothing, and a repair installs it.
    private static bool IsGivenUp(SharedIp ip, CaughtUpRecord record, ClusterSpec? stopped)
    {
        var sharing = record.Among(ip.NodesIn(record.Spec));
        if (!sharing.Responding.Any(n => n.Released.GetValueOrDefault(ip) == ip.AddressIn(record.Spec)))
        {
            return false;
        }

        return stopped is null ? sharing.Confirm(n => !n.Shares.ContainsKey(ip)) : ip.AddressIn(stopped) is null;
    }

    private static DeploymentKind KindOf(SharedIp ip) =>
        ip == SharedIp.Api ? DeploymentKind.ChangeFloatingIp : DeploymentKind.ChangeGatewayIp;
}
