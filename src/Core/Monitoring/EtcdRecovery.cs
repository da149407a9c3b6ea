using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Decides whether etcd can be restored from one master's data after its quorum was lost.</summary>
public static class EtcdRecovery
{
    /// <summary>Why the restore is refused, and what to do. Null if it is allowed.</summary>
    /// <param name="health">The current health of the hosts.</param>
    public static Message? WhyNot(ClusterSpec spec, HostsHealth health)
    {
        if (health.ForeignEtcd is { } foreign)
        {
            return foreign;
        }

        if (health.HasQuorum)
        {
            return MonitoringMessages.EtcdHasQuorum;
        }

        // A majority of members with data can restore the quorum. Restoring etcd from one of them would create a second cluster.
        var members = health.LastEtcd is { } lastEtcd ? lastEtcd.Members.Count(m => !m.Learner) : spec.ControlPlane.Count();
        if (health.Data.Count >= EtcdQuorum.Majority(members))
        {
            return MonitoringMessages.EtcdMajorityReachable([.. health.Data.Select(d => d.Master)], members);
        }

        if (WhyNotLost(health) is { } why)
        {
            return why;
        }

        if (health.Data.Count == 0)
        {
            return MonitoringMessages.EtcdDataMissing;
        }

        return health.NotReportedYet.Any() ? MonitoringMessages.NewestEtcdDataUnknown(health.NotReportedYet) : null;
    }

    /// <summary>A warning about masters that only the panel itself could not reach, because no worker could be asked. Or null.</summary>
    /// <param name="health">The current health of the hosts.</param>
    public static Message? Warning(HostsHealth health)
    {
        var unconfirmed = health.UnreadMasters.Select(u => u.Master).Where(m => !health.Balancers.Any(b => b.Probes(m))).ToList();
        return unconfirmed.Count == 0 ? null : MonitoringMessages.LostMastersUnconfirmed(unconfirmed);
    }

    // Recovery removes every master that the panel cannot read. One that refuses the panel can still serve the cluster.
    internal static Message? WhyNotLost(HostsHealth health)
    {
        foreach (var (master, error) in health.UnreadMasters)
        {
            if (!error.MayBeOff)
            {
                return MonitoringMessages.LostMasterMayWork(master, error);
            }

            if (health.Balancers.FirstOrDefault(b => b.Reaches(master)) is { } balancer)
            {
                return MonitoringMessages.LostMasterServesWorker(master, balancer.Worker, error);
            }
        }

        return null;
    }
}
