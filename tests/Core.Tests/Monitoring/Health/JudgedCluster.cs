using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

/// <summary>The readings of a cluster that is healthy until a test changes them. Hosts have numbers from 1, masters first.</summary>
internal sealed class JudgedCluster
{
    public JudgedCluster(int masters = 3, int workers = 2)
    {
        Cluster = Samples.Cluster(Samples.NewVersion, masters, workers);
        Cluster.Status = ClusterStatus.Ready;
        var spec = Cluster.Spec;
        View = new(
            new([.. spec.Members.Select(m => new NodeState(m.NodeName, m.Role, true, "", m.Address, null, true))], "h1", Now),
            null,
            new([.. spec.ControlPlane.Select(m => Samples.Etcd(m))], null, [], [], [], [], Now)
        )
        {
            Probes = [.. spec.ControlPlane.Select(m => new MasterProbe(m, ApiServerState.Ready, Now) { IsEtcdHealthy = true })],
        };
        Pass(60);
        Is(HealthLevel.Healthy);
    }

    public Cluster Cluster { get; }

    public ClusterView View { get; set; }

    public DateTimeOffset Now { get; set; } = Samples.Now;

    public ClusterMember this[int host] => Cluster.Spec.Members[host - 1];

    /// <summary>Time passes, and new readings have the same results.</summary>
    public void Pass(int seconds, bool readsHosts = true)
    {
        Now = Now.AddSeconds(seconds);
        View = View with
        {
            Probes = [.. View.Probes.Select(p => p with { BeganAt = Now })],
            NodesBeganAt = Now,
            State = View.Error is null ? View.State! with { ReadAt = Now } : View.State,
            Health = readsHosts ? View.Health! with { BeganAt = Now, ReadAt = Now } : View.Health,
        };
        if (readsHosts)
        {
            Hosts(h => h with { FailedParts = [.. h.FailedParts.Select(f => f with { SeenAt = Now })] });
        }
    }

    /// <summary>Without the notes about the samples' old version and plain Secrets.</summary>
    public HealthReport Judge()
    {
        var report = HealthJudge.Judge(Cluster, View, CertificateLimits.Default, Now);
        return report with
        {
            Findings = [.. report.Findings.Where(f => f.Key is not (HealthFinding.VersionKey or HealthFinding.PlainSecretsKey))],
        };
    }

    /// <summary>Judges the cluster, asserts its health and all its findings, and returns the first one.</summary>
    public HealthFinding? Is(HealthLevel level, params string[] findings)
    {
        View = View with { Report = Judge() };
        Assert.Equal(findings, View.Report.Findings.Select(f => f.Text.English));
        Assert.Equal(level, View.Report.Level);
        return View.Report.Findings is [var first, ..] ? first : null;
    }

    public void Probe(int host, ApiServerState api, bool etcd = true) =>
        Set(new(this[host], api, Now) { IsEtcdHealthy = etcd, LacksEtcd = !etcd && api == ApiServerState.NotReady });

    /// <summary>The panel cannot reach these masters, and another node sees their API servers in this state.</summary>
    public void Lose(ApiServerState api, params int[] hosts) =>
        Array.ForEach(hosts, h => Set(new(this[h], api, Now) { Error = new HostUnreachableException($"h{h}", "No route.") }));

    public void Kill(params int[] hosts) => Lose(ApiServerState.Silent, hosts);

    public void Node(int host, bool? ready, NodeTroubles troubles = NodeTroubles.None) =>
        Nodes(View.State!.Nodes.Select(n => n.Name == $"h{host}" ? n with { Ready = ready, Troubles = troubles } : n));

    public void Nodes(IEnumerable<NodeState> nodes) => View = View with { State = View.State! with { Nodes = [.. nodes] } };

    public void Hosts(Func<HostsHealth, HostsHealth> change) => View = View with { Health = change(View.Health!) };

    /// <summary>The tests of parts that a host runs print these lines, and all others nothing.</summary>
    public void Reports(int host, params string[] lines)
    {
        var failed = PartTests.Parse(Cluster.Spec, this[host], HostAnswer.Lines(string.Join('\n', lines)));
        Hosts(h => h with { FailedParts = [.. failed.Select(f => f with { SeenAt = Now })] });
    }

    public void Pods(SystemWorkloadKind kind, int wanted, int ready, params string[] failing) =>
        View = View with { State = View.State! with { Workloads = [new(kind, wanted, ready) { FailingNodes = failing }] } };

    /// <summary>The load balancer of a worker has not reached a master for a minute.</summary>
    public void Unbalance(int worker, int master) =>
        Hosts(h =>
            h with
            {
                Balancers = [new(this[worker], "ipvs", [new(this[master].Address, BalancedState.Out, "000", TimeSpan.FromMinutes(1), 0)])],
            }
        );

    /// <summary>A deployment begins with a step on a host.</summary>
    public void Run(DeploymentKind kind, IStep step, int host, ClusterSpec? after = null)
    {
        Pass(1);
        var deployment = Deployment.Queued(Cluster, kind, "admin", Now);
        (deployment.Status, deployment.StartedAt) = (DeploymentStatus.Running, Now);
        var stage = new Stage("stage", step.Key, step.Title, 1, [new(this[host], [])]) { Effect = step.Effect };
        var attempt = new Attempt
        {
            DeploymentId = deployment.Id,
            Stage = stage.Key,
            HostId = this[host].HostId,
            Number = 1,
            StartedAt = Now,
        };
        View = View with { Deployment = new(deployment, new Plan("", [stage], after ?? Cluster.Spec), [attempt]) };
    }

    public void End(DeploymentStatus status = DeploymentStatus.Succeeded)
    {
        var (deployment, _, attempts) = View.Deployment!;
        (deployment.Status, deployment.EndedAt, attempts[0].EndedAt) = (status, Now, Now);
    }

    private void Set(MasterProbe probe) => View = View with { Probes = [.. View.Probes.Select(p => p.Master == probe.Master ? probe : p)] };
}
