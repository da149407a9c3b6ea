using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The services for kubeconfigs and grants, with fakes. The caller is maria, and the cluster has the namespace shop.</summary>
internal sealed class KubeconfigBench
{
    public KubeconfigBench(Role role)
    {
        Access = new(role, "maria");
        Clusters.Clusters.Add(Cluster);
        Clusters.Kubeconfigs[Cluster.Id] = TestPki.Admin;
        Deployments = new(TimeProvider.System, Clusters);
        Api.Namespaces["shop"] = new(RefusesPrivileged: true, IsLabeledPrivileged: false, []);
        Sessions.Respond = (_, _, _) => Task.FromResult(TestPki.Result("ca.crt", "ca.key"));

        var reader = new MemberReader(new FakeHostStore([Samples.Host(1)]), Sessions);
        var bindings = new KubeconfigBindings(Store, Clusters, Api);
        Personal = new(Access, Store, Clusters, GrantStore, Api, Api, bindings, reader, Samples.Keys, TimeProvider.System);
        Admin = new(Access, Clusters, Deployments, Audit, Personal);
        Grants = new(Access, GrantStore, new FakeAccountStore(), Audit, Api, Store, bindings);
    }

    public Cluster Cluster { get; } = Samples.Cluster(Samples.NewVersion);

    public FakeAccess Access { get; }

    public FakeClusterStore Clusters { get; } = new();

    public FakeDeploymentStore Deployments { get; }

    public FakeKubeconfigStore Store { get; } = new();

    public FakeGrantStore GrantStore { get; } = new();

    public FakeClusterApi Api { get; } = new();

    public FakeSessions Sessions { get; } = new();

    public FakeAudit Audit { get; } = new();

    public PersonalKubeconfigService Personal { get; }

    public AdminKubeconfigService Admin { get; }

    public GrantService Grants { get; }
}
