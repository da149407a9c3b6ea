using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RenewCertificatesPlanner() : ChangePlanner<RenewCertificates>(DeploymentKind.RenewCertificates, "certificates.renew")
{
    // Uses the stored spec, because expired certificates can make the API unavailable.
    protected override Task<Plan> PlanAsync(Cluster cluster, RenewCertificates change, CancellationToken cancellationToken)
    {
        var errors = new List<FieldError>();
        if (change.Certificates.Any(n => !RenewableCertificate.Names.Contains(n)))
        {
            var name = change.Certificates.First(n => !RenewableCertificate.Names.Contains(n));
            errors.Add(new("certificates", ChangesMessages.CertificateUnknown(name, RenewableCertificate.Names)));
        }

        var nodes = cluster.Spec.Members.Where(m => change.HostIds.Count == 0 || change.HostIds.Contains(m.HostId)).ToList();
        if (cluster.Status != ClusterStatus.Ready || (change.HostIds.Count > 0 && nodes.Count != change.HostIds.Distinct().Count()))
        {
            errors.Add(new("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster)));
        }

        IReadOnlyList<string> names =
        [
            .. RenewableCertificate.Names.Where(n => change.Certificates.Count == 0 || change.Certificates.Contains(n)),
        ];
        if (nodes.All(n => n.Role == NodeRole.Worker) && !names.Contains(RenewableCertificate.Kubelet))
        {
            errors.Add(new("hosts", ChangesMessages.CertificateNotOnWorkers));
        }

        InvalidInputException.ThrowIfAny(errors);
        return Task.FromResult(RenewCertificatesPlan.Build(new PlanInput(cluster.Id, cluster.Spec, null), names, nodes));
    }
}
