using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class RenewCertificatesPlanner(PlannerServices services)
    : ChangePlanner<RenewCertificates>(DeploymentKind.RenewCertificates, "certificates.renew")
{
    protected override void Validate(Cluster cluster, RenewCertificates change)
    {
        var errors = new List<FieldError>();
        var unknown = change.Certificates.Except(RenewableCertificate.Names).ToList();
        if (unknown.Count > 0)
        {
            errors.Add(new("certificates", ChangesMessages.CertificateUnknown(unknown[0], RenewableCertificate.Names)));
        }

        var nodes = NodesOf(cluster, change);
        if (cluster.Status != ClusterStatus.Ready || (change.HostIds.Count > 0 && nodes.Count != change.HostIds.Distinct().Count()))
        {
            errors.Add(new("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster)));
        }

        var names = NamesOf(change);
        if (nodes.All(n => n.Role == NodeRole.Worker) && !names.Contains(RenewableCertificate.Kubelet))
        {
            errors.Add(new("hosts", ChangesMessages.CertificateNotOnWorkers));
        }

        if (change.ExtendCas && (names.Count < RenewableCertificate.Names.Count || nodes.Count < cluster.Spec.Members.Count))
        {
            errors.Add(new("extendCas", AuthorityMessages.OnlyForAll));
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    // Uses the stored spec, because expired certificates can make the API unavailable.
    protected override async Task<Plan> PlanAsync(Cluster cluster, RenewCertificates change, CancellationToken cancellationToken)
    {
        if (change.ExtendCas)
        {
            return await new ExtendAuthoritiesPlanner(services).PlanAsync(cluster, cancellationToken);
        }

        var nodes = NodesOf(cluster, change);
        var names = NamesOf(change);
        var input = new PlanInput(cluster.Id, cluster.Spec, null);
        var ofKubelets = names.Contains(RenewableCertificate.Kubelet) ? nodes : [];
        var reaching = services.Health.ReachAsync(ofKubelets, cancellationToken);
        var present = await ExpiredCertificates.ReadAllAsync(services, cluster.Spec.ControlPlane, cluster.Spec, cancellationToken);
        var expired = present.FindAll(c => CertificateFindings.Stops(c, services.Time.GetUtcNow()));

        // API servers and etcd load new serving certificates by themselves, so the files alone bring back clients and quorum.
        var invalid = expired.Concat(present.Where(c => c.MissingNames.Count > 0 && names.Contains(c.RenewedAs))).ToList();
        var workers = ofKubelets.Workers();
        var ofWorkers = await ExpiredCertificates.ReadWithoutCheckAsync(services, workers, null, cancellationToken);
        var missed = FindMissed(cluster.Spec, workers, present, ofWorkers);
        var cutOff = workers.FindAll(w => ofWorkers.Exists(c => c.HostId == w.HostId && CutsOff(c)));
        var down = new DownNodes(cutOff, [.. (await reaching).Where(r => r.Why is not null).Select(r => r.Member).Except(cutOff)]);

        // A failed question alone proves no loss: the panel cannot ask etcd with an expired client certificate either.
        var hasCostQuorum =
            ExpiredCertificates.StopEtcd(cluster.Spec, expired)
            && await ExpiredCertificates.LacksQuorumAsync(services, cluster.Spec, cancellationToken);
        var plan = hasCostQuorum
            ? RenewCertificatesPlan.BuildForLostQuorum(input)
            : RenewCertificatesPlan.Build(input, names, nodes, nodes.FindAll(n => invalid.Any(c => c.HostId == n.HostId)), missed, down);

        // kubeadm's CAs last ten years, and the panel's own as long as all other certificates.
        return cluster.Spec.OtherMaker is not null && CertificateFindings.FirstShortAuthority(present, services.Time.GetUtcNow()) is { } ca
            ? plan with
            {
                Warning = ChangesMessages.Together(plan.Warning, AdoptionMessages.EndWithAuthority(ca.File, ca.Ends)),
            }
            : plan;
    }

    private static List<ClusterMember> NodesOf(Cluster cluster, RenewCertificates change) =>
        [.. cluster.Spec.Members.Where(m => change.HostIds.Count == 0 || change.HostIds.Contains(m.HostId))];

    private static IReadOnlyList<string> NamesOf(RenewCertificates change) =>
        [.. RenewableCertificate.Names.Where(n => change.Certificates.Count == 0 || change.Certificates.Contains(n))];

    // With an expired serving certificate, a node stays Ready, and its pods still serve.
    private bool CutsOff(NodeCertificate ofWorker) =>
        ofWorker.File is KubeletFiles.ClientFile or NodeCertificate.ClusterAuthorityFile && ofWorker.Ends < services.Time.GetUtcNow();

    private static MissedExtension FindMissed(
        ClusterSpec spec,
        List<ClusterMember> workers,
        List<NodeCertificate> ofMasters,
        List<NodeCertificate> ofWorkers
    )
    {
        var outdated = AuthorityFindings.Outdated(spec, [.. ofMasters, .. ofWorkers]);
        return new(workers.FindAll(w => outdated.Exists(c => c.HostId == w.HostId)), AuthorityFindings.MasterWithLongest(spec, ofMasters));
    }
}
