using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about parts that fail their tests.</summary>
internal sealed class PartFindings(Readings readings)
{
    // Two readings must agree.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(25);

    // Longer than a rollout, and than Kubernetes needs to notice a dead node.
    private static readonly TimeSpan DelayOfSymptoms = TimeSpan.FromSeconds(55);

    /// <summary>A finding for each failing part of the nodes that have none of their own.</summary>
    /// <param name="failed">Names of the nodes that have a finding, or are restarting.</param>
    public IEnumerable<HealthFinding> OfOtherNodes(IReadOnlySet<string> failed) =>
        from node in readings.Spec.Members
        where !failed.Contains(node.NodeName)
        from failure in Of(node)

        group failure by KeyOf(failure) into same
        select Finding(same.Key, [.. same]);

    /// <summary>The lasting failures of a node, up to the first that explains the others.</summary>
    public List<FailedPart> Of(ClusterMember node)
    {
        var own = (readings.View.Health?.FailedParts ?? []).Where(f => f.Node.HostId == node.HostId && IsFinding(f));
        return AllParts.Causes(own.Where(Counts));
    }

    /// <summary>What helps with these failures of one node.</summary>
    /// <param name="rebuild">What takes the place of a rebuild on this node.</param>
    public Remedy RemedyOf(string key, IReadOnlyList<FailedPart> failures, Remedy rebuild)
    {
        if (failures.FirstOrDefault(f => !f.Fault.NeedsOwner) is not { } first)
        {
            return Remedy.Diagnose;
        }

        if (first.Fault.KubeletField is not null)
        {
            return EditOf(first) is null ? Remedy.Diagnose : Remedy.RevertEdits;
        }

        if (first.Fault.NeedsRebuild)
        {
            return rebuild;
        }

        return readings.RepairOr(first.Part.RebuildCanHelp ? rebuild : Remedy.Diagnose, key, first.Node);
    }

    private static string KeyOf(FailedPart failure) => $"part/{failure.Part.Key}/{failure.Node.HostId}";

    private HealthFinding Finding(string key, List<FailedPart> failures)
    {
        var node = failures[0].Node;
        var what = failures.ConvertAll(f => EditOf(f) is { } edit ? f.Fault.Text + " " + CauseMessages.Edited(edit.Text) : f.Fault.Text);
        var text = failures[0].Part.IsOfCluster ? Message.Join(" ", what) : HealthMessages.NodeDrifted(new(node, what));
        var remedy = RemedyOf(key, failures, new ControlPlaneHealth(readings).RebuildOf(node));
        return new(key, HealthLevel.Degraded, text) { Remedy = remedy, HostId = node.HostId };
    }

    private HandEdit? EditOf(FailedPart failure) =>
        readings.View.Edits?.All.FirstOrDefault(edit =>
            failure.Fault.KubeletField is { } field
            && edit.Target == KubeadmPatches.Kubelet
            && edit.Field.StartsWith(field, StringComparison.Ordinal)
            && edit.Nodes.Contains(failure.Node.NodeName)
        );

    // A deployment does not explain the cause in a node's earlier finding.
    private bool Counts(FailedPart failure)
    {
        var key = readings.IsAlarm(KeyOf(failure)) ? KeyOf(failure) : Readings.KeyOf(failure.Node);
        var delay = failure.Fault.CanFollowFromOtherNodes ? DelayOfSymptoms : Delay;
        return !readings.IsFromDeployment(key, failure.SeenAt) && readings.HasLasted(KeyOf(failure), failure.SeenAt, delay);
    }

    // The DNS and a stalled load balancer have findings for all nodes together.
    private bool IsFinding(FailedPart failure) =>
        failure switch
        {
            { Part: DnsPart } => false,
            { Part: BalancerPart, Fault.CanFollowFromOtherNodes: false } => false,
            { Fault.OfHolder: { } ip } => HoldersOf(ip).Any(m => m.HostId == failure.Node.HostId),
            _ => true,
        };

    private IReadOnlyList<ClusterMember> HoldersOf(SharedIp ip) =>
        ip == SharedIp.Api ? readings.View.FloatingIpHolders : readings.View.GatewayIpHolders;
}
