using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>A cluster whose nodes can have other specs than the record.</summary>
public abstract class RecordTests
{
    protected const string Key = "dGhlIGtleSBvZiB0aGUgbWFzdGVycywgMzIgYnl0ZXM=";
    protected const string Masters = "h1 h2 h3";
    protected const string All = "h1 h2 h3 h4 h5";

    protected static readonly ClusterSpec Plain = Samples.Spec() with { AddOns = [new("traefik", ["traefik:v3"]) { IsGateway = true }] };

    protected static readonly ClusterSpec Hardened = Plain with
    {
        Hardening = new(HardeningLevel.Standard),
        AuditLog = new() { MaxAgeDays = 7 },
        EncryptsSecrets = true,
        EncryptionKey = new("encryption-key"),
    };

    private readonly Dictionary<string, ClusterSpec> _nodes = [];

    protected RecordTests()
    {
        Bench.Cluster.Spec = Plain;
        Bench.Images.Images.AddRange(Image("shop:1"), Image("shop:1", 2), Image("shop:2", 3));
        Bench.Api.Nodes.AddRange(Plain.Members.Select(m => new NodeState(m.NodeName, m.Role, true, "v1.20.2", m.Address, null, true)));
        Bench.Sessions.Respond = (host, command, _) => Task.FromResult(FakeSessions.Ok(Answer(host.Name, command)));
    }

    private protected ClusterChangeBench Bench { get; } = new();

    /// <summary>Further lines that a node prints about itself.</summary>
    protected Dictionary<string, string> Marks { get; } = [];

    /// <summary>The masters whose file has another encryption key.</summary>
    protected Dictionary<string, string> Keys { get; } = [];

    /// <summary>What kubeadm's ConfigMap has.</summary>
    protected ClusterSpec Map { get; set; } = Plain;

    protected static string On(Plan plan, string step) =>
        string.Join(' ', plan.Stages.Where(s => s.Step == step).SelectMany(s => s.Hosts).Select(h => h.Member.HostName));

    private static string Section(string name, string text) => $"{name} {Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}";

    private static IEnumerable<(string Name, string Value)> FlagsOf(ClusterSpec spec) =>
        ComponentPaths.Of(spec with { KubeadmConfiguration = EffectiveConfiguration.Of(spec) }, ChangedComponents.ApiServer).Flags;

    protected Task<Plan> RepairAsync(int host) => Bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(host)]));

    protected void Have(string hosts, ClusterSpec spec) => Array.ForEach(hosts.Split(' '), host => _nodes[host] = spec);

    protected async Task StoreAsync(DeploymentKind kind, ClusterSpec spec, DeploymentStatus status = DeploymentStatus.Succeeded)
    {
        Bench.Time.Advance(TimeSpan.FromMinutes(1));
        var deployment = Deployment.Queued(Bench.Cluster, kind, "ada", Bench.Time.GetUtcNow());
        var entry = Core.Access.Actor.Panel.Did("test", "test");
        await Bench.Store.ChangeClusterAsync(deployment, new("test", [], spec), Bench.Cluster, entry, CancellationToken.None);
        deployment.Status = status;
        deployment.StartedAt = deployment.CreatedAt;
    }

    protected virtual string Answer(string host, HostCommand command)
    {
        var script = command.Script;
        var spec = _nodes.GetValueOrDefault(host, Plain);
        var node = Plain.Members.FirstOrDefault(m => m.HostName == host) ?? Samples.Member(6, NodeRole.Worker);
        return script switch
        {
            _ when script == InstalledOnNode.Script => string.Join('\n', Installed(node, spec)),
            _ when script == NodeSince.Script(Plain) => $"{Marks[host]}\nkubelet v1.20.2",
            _ when script == NewerFlags.Script => string.Join('\n', Files(host)),
            _ when script == EncryptionManifest.Script =>
                $"command: [{string.Join(", ", FlagsOf(spec).Select(f => $"'--{f.Name}={f.Value}'"))}]",
            _ when script.StartsWith("cat -- ", StringComparison.Ordinal) => EncryptionSettings.Text(Key, spec.EncryptsSecrets),
            _ when script.Contains("member list", StringComparison.Ordinal) => Bench.Etcd,
            _ => "",
        };
    }

    private IEnumerable<string> Installed(ClusterMember node, ClusterSpec spec) =>
        [
            "installed yes\nkubelet-has kind:",
            Marks.GetValueOrDefault(node.HostName, ""),
            spec.Hardening is null ? "" : "kubelet-has tlsCipherSuites:\nkubelet-has seccompDefault:",
            spec.GatewayIp is null ? "" : $"shares-gateway-ip {spec.GatewayIp}",
            spec.FloatingIp is null ? "" : $"shares-floating-ip {spec.FloatingIp}",
            node.Role == NodeRole.ControlPlane ? "server-has --manifest=yes" : "",
            .. FlagsOf(spec).Select(f => $"server-has --{f.Name}={f.Value}"),
            .. (spec.Images ?? []).Select(i => $"has-image {i.Piece} {i.Name}"),
        ];

    private IEnumerable<string> Files(string host) =>
        [
            Section(EncryptionSettings.Encrypting, EncryptionSettings.Text(Keys.GetValueOrDefault(host, Key), encrypts: true)),
            Section(AuditSettings.PolicyPath(new()), AuditSettings.Policy(new())),
            Section("kubeadm-config", EffectiveConfiguration.Of(Map) ?? "kind: ClusterConfiguration"),
        ];
}
