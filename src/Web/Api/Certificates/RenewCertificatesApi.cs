using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Certificates to renew.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Certificates">kubeadm's names (apiserver, etcd-server, admin.conf, …), kubelet, or in-memory. Default: all.</param>
/// <param name="Hosts">IDs or names of the nodes. Default: all.</param>
/// <param name="ExtendCas">True to first give the CAs the cluster's validity. They keep their keys. Default: false.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record Renewal(
    string? PlanHash,
    IReadOnlyList<string>? Certificates,
    IReadOnlyList<string>? Hosts,
    bool? ExtendCas = null,
    IReadOnlyList<string>? Accept = null
) : IChangeBody;

internal sealed class RenewCertificatesApi() : ChangeApi<Renewal>("/certificates/renew", "Renew certificates, one master at a time")
{
    protected override ClusterChange Change(Cluster cluster, Renewal body) =>
        new RenewCertificates(cluster.Id, body.Certificates ?? [], NamedHosts.Members(body.Hosts, cluster, "hosts"))
        {
            ExtendCas = body.ExtendCas == true,
            Accepted = body.Accept ?? [],
        };
}
