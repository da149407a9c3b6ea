using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans a renewal that also extends the CAs. An expired CA closes the API, so the planner reads only files and etcd.</summary>
internal sealed class ExtendAuthoritiesPlanner(PlannerServices services)
{
    public async Task<Plan> PlanAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var spec = cluster.Spec;
        var now = services.Time.GetUtcNow();
        await ThrowIfNotExtendableAsync(spec, cancellationToken);
        var certificates = await ExpiredCertificates.ReadWithoutCheckAsync(services, spec.Members, null, cancellationToken);
        if (CertificateFindings.WrongClock(certificates, now) is { } clock)
        {
            throw new ConflictException(clock);
        }

        var authorities = certificates.FindAll(c => c.IsAuthority);
        ThrowIfMastersDiffer(spec, authorities);
        var ofCluster = authorities.FindAll(c => c.File == NodeCertificate.ClusterAuthorityFile);
        var nodes = spec.Members.Where(m => spec.ControlPlane.Contains(m) || ofCluster.Exists(c => c.HostId == m.HostId)).ToList();
        var silent = spec.Members.Except(nodes).Select(m => m.NodeName).ToList();
        var stopping = certificates.FindAll(c => CertificateFindings.Stops(c, now) || (c.IsAuthority && c.Ends < now));
        var expired = nodes.Masters().FindAll(m => stopping.Exists(c => c.HostId == m.HostId));

        var requests = new StoredRequests(services.Deployments, cluster.Id);
        var endInMemory = await requests.FindEndBeforeStoppedExtensionAsync(cancellationToken);
        var endInFiles = EndOnMasters(spec, ofCluster);
        var oldEnd = endInMemory < endInFiles ? endInMemory.Value : endInFiles;

        var mayStopEtcd = endInMemory < now || ExpiredCertificates.StopEtcd(spec, stopping);
        var lacksQuorum = mayStopEtcd && await ExpiredCertificates.LacksQuorumAsync(services, spec, cancellationToken);
        var found = new FoundAuthorities(AuthorityFindings.MasterWithLongest(spec, certificates), nodes, oldEnd)
        {
            Expired = expired,
            LacksQuorum = lacksQuorum,
            RestartsPods = lacksQuorum || oldEnd < now,
        };
        if (found.Works && EtcdQuorum.WhyLost(await services.Health.ReadEtcdAsync(spec, cancellationToken)) is { } lost)
        {
            throw new ConflictException(lost);
        }

        return ExtendAuthoritiesPlan.Build(new PlanInput(cluster.Id, spec, null), found) with
        {
            Warning = ChangesMessages.Together(
                lacksQuorum ? RepairMessages.AllAtOnce : null,
                found.Works ? null : AuthorityMessages.WithoutQuorum,
                silent.Count > 0 ? AuthorityMessages.WorkersUnread(silent) : null,
                AuthorityMessages.Duties(oldEnd, now)
            ),
        };
    }

    // Pods get the CA from the masters. An expired one restarts pods on all nodes, so a single odd file must not decide.
    private static DateTimeOffset EndOnMasters(ClusterSpec spec, List<NodeCertificate> ofCluster)
    {
        var ends = ofCluster
            .Where(c => spec.ControlPlane.Any(m => m.HostId == c.HostId))
            .GroupBy(c => c.HostId, (_, ofMaster) => ofMaster.Min(c => c.Ends))
            .Order()
            .ToList();
        return ends.Count > 0
            ? ends[(ends.Count - 1) / 2]
            : throw new ConflictException(AuthorityMessages.MasterUnread(MonitoringMessages.ReadCertificates));
    }

    private static void ThrowIfMastersDiffer(ClusterSpec spec, List<NodeCertificate> authorities)
    {
        // The key belongs to the first certificate of a file.
        var signing = authorities.Where(c => spec.ControlPlane.Any(m => m.HostId == c.HostId)).DistinctBy(c => (c.HostId, c.File));
        if (signing.GroupBy(c => c.File).FirstOrDefault(file => file.DistinctBy(c => c.KeyHash).Count() > 1) is { } different)
        {
            throw new ConflictException(AuthorityMessages.MastersDiffer(different.Key));
        }
    }

    private async Task ThrowIfNotExtendableAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var answers = await services.Members.RunAsync(
            spec.ControlPlane,
            AuthorityMessages.ReadKeys,
            _ => ExtendAuthorities.ReadScript,
            (master, result) =>
                HostAnswer.Read(master.HostName, "/etc/kubernetes/pki", () =>
                    AuthorityExtension.WhyNot(master.NodeName, FileArchive.Read(result.RawOutput))
                )!,
            cancellationToken
        );
        foreach (var (_, whyNot, error) in answers)
        {
            if (error is not null)
            {
                throw new ConflictException(AuthorityMessages.MasterUnread(error.Reason));
            }

            if (whyNot is not null)
            {
                throw new ConflictException(whyNot);
            }
        }
    }
}
