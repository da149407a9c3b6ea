using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class RepairNodesPlanner(PlannerServices services) : RecordPlanner<RepairNodes>(DeploymentKind.RepairNodes, "nodes.repair")
{
    protected override void Validate(Cluster cluster, RepairNodes change)
    {
        var nodes = cluster.Spec.Members.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        if (cluster.Status != ClusterStatus.Ready || nodes.Count == 0 || nodes.Count != change.HostIds.Distinct().Count())
        {
            throw new InvalidInputException("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster));
        }
    }

    // Does not read the spec from the API, which may be unavailable until the repair.
    protected override async Task<Plan> PlanAsync(
        Cluster cluster,
        RepairNodes change,
        CaughtUpRecord record,
        CancellationToken cancellationToken
    )
    {
        var nodes = cluster.Spec.Members.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        var readings = await services.Health.ReadNodesAsync(cluster.Spec, nodes, null, cancellationToken);
        var reached = readings.Where(r => r.Answer is not null).ToList();
        var expired = await ExpiredCertificates.ReadAsync(services, reached.Select(r => r.Member), cancellationToken);
        var failed = reached.SelectMany(r => r.Answer!.FailedParts).ToList();
        var lacking = await LackingObjects.FindAsync(services.Members, cluster.Spec, failed, cancellationToken);
        var needs = new RepairNeeds([
            .. nodes.Where(n => expired.Any(c => c.HostId == n.HostId && c.RenewedAs == RenewableCertificate.Kubelet)),
        ])
        {
            FailedSettings = [.. reached.SelectMany(r => r.Answer!.Drift.Causes)],
            LackingObjects = lacking.Objects,
            WithoutFirewallRules = [.. reached.Where(r => NeedsFirewallRules(cluster.Spec, r.Answer!.Installed)).Select(r => r.Member)],
            LeakingAddresses = [.. reached.Where(r => r.Answer!.Surroundings.HasLeakedAddresses).Select(r => r.Member)],
        };
        if (needs.FailedSettings.Concat(failed).FirstOrDefault(f => f.Fault.NeedsRebuild) is { } lost)
        {
            throw new InvalidInputException("hosts", RepairMessages.NeedsRebuild(lost.Node.NodeName, lost.Fault.Text));
        }

        var package =
            needs.Failing<FirewallPart>() is [] && needs.WithoutFirewallRules is []
                ? null
                : await services.Joining.PackageForFirewallsAsync(cluster.Spec, cancellationToken);
        // Without a package, the repair still does the rest, and its last test names the missing images.
        var withoutImages = failed.Where(f => f.Part is ImagesPart).Select(f => f.Node).ToList();
        if (withoutImages.Count > 0 && await services.Joining.PackageAsync(cluster.Spec, cancellationToken) is { Obstacle: null } source)
        {
            package = source;
            needs = needs with { WithoutImages = withoutImages };
        }

        var edits = await services.KeepEditsAsync(change, cluster.Spec, cluster.Spec.Members, cancellationToken);
        var unfinished = record.HasDisputedFlags ? null : record.Unfinished;
        var settings = unfinished is null
            ? null
            : await UnfinishedSettings.ForRepairAsync(services, cluster, record, edits, nodes, cancellationToken);
        var spec = settings?.After ?? edits.Spec;
        var installed = record.Nodes.Where(n => nodes.Contains(n.Node)).ToList();
        needs = needs with
        {
            Settings = settings,
            Tester = await services.HasFailedTestAsync(cluster.Id, cancellationToken) ? Responding(spec, record) : null,
            WithoutSettings = [.. installed.Where(n => n.HasMissedSettings(edits.Spec)).Select(n => n.Node)],
            WithRevokedAdmin = [.. installed.Where(n => n.HasRevokedAdmin(record.Nodes)).Select(n => n.Node)],
            WithOtherMembers = [.. installed.Where(n => n.AdmitsOthersThan(FirewallMembers.Checksum(spec.Members))).Select(n => n.Node)],
            LeftAlone = [.. record.Ahead.Keys],
            LeavesImages = record.HasDisputedImages,
            LeftAddresses = record.DisputedAddresses,
            WithOtherImages = [.. installed.Where(n => OtherImages(n).Any()).Select(n => n.Node)],
            StrayAddresses = [.. installed.SelectMany(StrayAddresses, (n, ip) => (n.Node, ip))],
        };
        return RepairNodesPlan.Build(new PlanInput(cluster.Id, spec, package), nodes, edits, needs) with
        {
            Warning = ChangesMessages.Together([
                .. needs.FailedSettings.GroupBy(f => (SettingPart)f.Part).Select(same => same.Key.Warning([.. same])),
                .. lacking.Notices,
                .. installed.Where(n => OtherImages(n).Any()).Select(n => InstalledMessages.RemovesImages(n.Node.NodeName, OtherImages(n))),
                needs.WithoutSettings.Count > 0
                    ? InstalledMessages.KubeletRewritten(needs.WithoutSettings.Select(n => n.NodeName), ConfigureKubelet.Copy)
                    : null,
                .. installed.SelectMany(StrayAddresses, (n, ip) =>
                    InstalledMessages.RemovesAddress(n.Node.NodeName, ip.Text, n.Shares[ip])
                ),
                settings is not null ? record.AboutUnfinished() : null,
                settings is null && unfinished is not null ? InstalledMessages.CannotComplete : null,
                PullGuard.Notice(record, needs.LeftAlone),
                edits.Notice,
            ]),
        };

        IEnumerable<string> OtherImages(InstalledOnNode node) =>
            record.HasDisputedImages ? [] : node.Images.Except(InstalledOnNode.ImagesOf(spec)).Select(i => i.Name);

        IEnumerable<SharedIp> StrayAddresses(InstalledOnNode node) => node.StrayAddresses(spec).Except(record.DisputedAddresses);
    }

    private static bool NeedsFirewallRules(ClusterSpec spec, InstalledOnNode? node) =>
        node is { HasLostFirewallList: true }
        || (node is { HasPanelsFirewall: true } && spec.HasMissedSettings(node.Node) && (spec.Metrics || spec.LoadBalancerIps is not null));

    private static ClusterMember Responding(ClusterSpec spec, CaughtUpRecord record) =>
        spec.ControlPlane.MaxBy(master => record.Nodes.Any(n => n.Node.HostId == master.HostId))!;
}
