using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Findings about a member that a replacement or a rebuild has taken out. The cluster is not whole until its successor joins.
/// </summary>
internal sealed class RejoinFindings(Readings readings)
{
    /// <summary>The finding that takes the place of the member's own, or null.</summary>
    /// <param name="own">What the readings say about the member.</param>
    public HealthFinding? Of(ClusterMember member, HealthFinding? own)
    {
        if (
            readings.View.Deployment is not { Deployment: var deployment, Plan: { } plan }
            || plan.Joining().FirstOrDefault() is not { } successor
        )
        {
            return null;
        }

        var isOutside = !readings.Existing.Contains(member);
        var isSuccessor = member.HostId == successor.HostId;
        var isReplacement = deployment.Kind == DeploymentKind.ReplaceMaster;
        if (!isReplacement && deployment.Kind != DeploymentKind.RebuildNode)
        {
            return null;
        }

        if (deployment.IsHalfway)
        {
            // A master that leaves after the join of its successor keeps the cluster whole.
            var isShort = !isReplacement || readings.Existing.Count(m => m.Role == NodeRole.ControlPlane) < plan.Spec.ControlPlane.Count();
            return isSuccessor && isOutside && isShort ? Finding(member, deployment, HealthMessages.LeftOutside(deployment, member)) : null;
        }

        // The planned replacement of a healthy master raises no alarm.
        var hasFailed = readings.IsAlarm(Readings.KeyOf(member)) || plan.Spec.IsNotCleaned(member.HostId);
        var isSilent = isOutside || own is null or { Level: HealthLevel.Healthy };
        if (deployment.IsFinished || !(isSuccessor || plan.IsLeaving(member)) || !hasFailed || !isSilent)
        {
            return null;
        }

        return Finding(
            member,
            deployment,
            isSuccessor ? HealthMessages.JoinsAgain(member) : HealthMessages.BeingReplaced(member, successor)
        );
    }

    private HealthFinding Finding(ClusterMember member, Deployment deployment, Message text)
    {
        var lacksDns = readings.View.State?.Workloads?.Any(w => w is { Kind: SystemWorkloadKind.Dns, Ready: 0, Wanted: > 0 }) == true;
        return new(Readings.KeyOf(member), HealthLevel.Degraded, lacksDns ? text + " " + HealthMessages.DnsLost : text)
        {
            Remedy = Remedy.OpenDeployment,
            HostId = member.HostId,
            DeploymentId = deployment.Id,
        };
    }
}
