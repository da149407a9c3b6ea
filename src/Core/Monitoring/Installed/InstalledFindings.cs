using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Nodes that have missed a change, or have got one that the record lacks. The plan of a repair finds out which it is.</summary>
internal static class InstalledFindings
{
    private const int MaxNamed = 5;

    /// <param name="failed">Names of the nodes that have a finding, or are restarting.</param>
    public static IEnumerable<HealthFinding> Of(Readings readings, IReadOnlySet<string> failed)
    {
        // Resuming it completes more than a repair would, and its own finding leads there.
        if (readings.View.Deployment?.Deployment.IsHalfway == true)
        {
            yield break;
        }

        var spec = readings.Spec;
        var nodes = (readings.View.Health?.Installed ?? []).IntersectBy(spec.Members.Select(m => m.HostId), n => n.Node.HostId).ToList();
        var anywhere = nodes.SelectMany(n => n.Images).ToHashSet();
        var masters = nodes.FindAll(n => n.Node.Role == NodeRole.ControlPlane);
        var usual = PullSettings.All.ToDictionary(setting => setting, setting => OfMost(nodes, setting));
        var members = FirewallMembers.Checksum(spec.Members);
        var differing = nodes
            .Where(n => !failed.Contains(n.Node.NodeName))
            .Select(n =>
                (
                    n.Node,
                    n.SeenAt,
                    What: Differences(n, spec, anywhere, masters).Concat(OddFirewall(n, members)).Concat(OddPullSettings(n, usual)).ToList()
                )
            )
            .Where(n => n.What.Count > 0);
        foreach (var same in differing.GroupBy(n => Message.Join(" ", n.What).English))
        {
            var (first, seenAt, what) = same.First();
            var key = $"record/{first.HostId}";
            if (!readings.IsFromDeployment(key, seenAt))
            {
                var text = Message.Join(" ", [InstalledMessages.Differ(same.Take(MaxNamed).Select(n => n.Node.NodeName)), .. what]);
                yield return new(key, HealthLevel.Degraded, text)
                {
                    Remedy = Remedy.Repair,
                    HostId = first.HostId,
                    Nodes = [.. same.Select(n => n.Node)],
                };
            }
        }

        if (nodes.FindAll(n => n.HasOpenFirewall) is [_, ..] open)
        {
            var text = InstalledMessages.FirewallsOpen(open.Take(MaxNamed).Select(n => n.Node.NodeName), open.Count);
            yield return new("firewalls", HealthLevel.Healthy, text) { Remedy = Remedy.RestrictFirewalls };
        }
    }

    private static IEnumerable<Message> OddFirewall(InstalledOnNode node, string members) =>
        node.AdmitsOthersThan(members) ? [InstalledMessages.FirewallMembersDiffer] : [];

    // Health has no passwords to compare, so the checksum that most nodes have stands for the record.
    private static string? OfMost(List<InstalledOnNode> nodes, PullSetting setting)
    {
        var sums = nodes.Select(n => n.PullsWith.GetValueOrDefault(setting)).OfType<string>().ToList();
        return sums.CountBy(sum => sum).FirstOrDefault(same => same.Value * 2 > sums.Count).Key;
    }

    private static IEnumerable<Message> OddPullSettings(InstalledOnNode node, Dictionary<PullSetting, string?> usual) =>
        node
            .PullsWith.Where(own => own.Value is not null && usual[own.Key] is { } sum && own.Value != sum)
            .Select(own => InstalledMessages.PullSettingDiffers(own.Key));

    // After a restore by another panel, no node has the images, and a repair could not bring them.
    private static IEnumerable<Message> Differences(
        InstalledOnNode node,
        ClusterSpec spec,
        HashSet<(string Name, string Piece)> anywhere,
        List<InstalledOnNode> masters
    )
    {
        var wanted = InstalledOnNode.ImagesOf(spec).ToList();
        var lacking = wanted.Where(anywhere.Contains).Except(node.Images);
        var images = node.Images.Except(wanted).Concat(lacking).Select(image => image.Name).Distinct().Take(MaxNamed).ToList();
        if (images.Count > 0)
        {
            yield return InstalledMessages.ImagesDiffer(images);
        }

        foreach (var ip in node.StrayAddresses(spec))
        {
            yield return InstalledMessages.StrayAddress(ip.Text, node.Shares[ip]);
        }

        if (node.HasOtherFlags(spec))
        {
            yield return InstalledMessages.FlagsDiffer;
        }

        if (node.HasRevokedAdmin(masters))
        {
            yield return InstalledMessages.AdminRevoked;
        }

        if (node.HasMissedSettings(spec))
        {
            yield return InstalledMessages.SettingsMissed;
        }
    }
}
