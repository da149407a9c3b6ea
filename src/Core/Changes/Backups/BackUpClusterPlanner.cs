using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class BackUpClusterPlanner(PlannerServices services) : ChangePlanner<BackUpCluster>(DeploymentKind.BackUp, "backup.create")
{
    /// <summary>The first master whose etcd has the quorum, or null.</summary>
    public static ClusterMember? WithQuorum(ClusterSpec spec, IReadOnlyList<EtcdMember> members) =>
        spec.ControlPlane.FirstOrDefault(m =>
            members.Any(e => e.Healthy && e.Serves(m.Address) && !e.Alarms.Any(a => a.Name == EtcdAlarm.Corrupt))
        );

    /// <summary>The spec with the edits by hand, which new masters will need. Unreadable edits must not prevent a backup.</summary>
    public static async Task<ClusterSpec> WithEditsAsync(
        PlannerServices services,
        ClusterChange change,
        ClusterSpec spec,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return spec.Adopted is null ? (await services.KeepEditsAsync(change, spec, spec.Members, cancellationToken)).Spec : spec;
        }
        catch (ConflictException)
        {
            return spec;
        }
    }

    /// <summary>The plan of a backup of a running cluster.</summary>
    /// <param name="skipped">Hosts that the plan must not use.</param>
    /// <exception cref="ConflictException">The cluster cannot be read, or no master can give a snapshot.</exception>
    public static async Task<Plan> BuildAsync(
        PlannerServices services,
        Cluster cluster,
        ClusterChange change,
        BackupOrigin origin,
        IReadOnlyCollection<Guid> skipped,
        CancellationToken cancellationToken
    )
    {
        var spec = await services.Running.ReadAnySpecAsync(cluster, cancellationToken);
        var reading = services.Health.GlanceAtEtcdAsync(spec, cancellationToken);
        var edited = await WithEditsAsync(services, change, spec, cancellationToken);
        var members = await reading;
        var usable = spec with { Members = [.. spec.Members.ExceptBy(skipped, m => m.HostId)] };
        var master = WithQuorum(usable, members)
            ?? throw new ConflictException(BackupChangeMessages.NoHealthyMember(EtcdMemberList.Describe(members)));
        return BackUpPlan.Build(cluster.Id, new(origin, edited), master);
    }

    protected override Task<Plan> PlanAsync(Cluster cluster, BackUpCluster change, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        if (cluster.Spec.IsSimulator)
        {
            throw new ConflictException(BackupChangeMessages.Simulated);
        }

        return BuildAsync(services, cluster, change, change.Origin, [], cancellationToken);
    }
}
