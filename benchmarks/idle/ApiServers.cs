using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Benchmarks;

/// <summary>The API servers of all clusters, at the addresses of their masters. They have one CA.</summary>
internal sealed class ApiServers : IAsyncDisposable
{
    /// <summary>The version of every node.</summary>
    public const string Version = "v1.20.2";

    private const int Port = 6443;
    private const int EtcdPort = 2381;
    private const int Images = 50;
    private readonly WebApplication _app;
    private readonly Dictionary<string, string> _nodes = [];

    private ApiServers(WebApplication app, AdminKubeconfig kubeconfig) => (_app, Kubeconfig) = (app, kubeconfig);

    public AdminKubeconfig Kubeconfig { get; }

    public static async Task<ApiServers> StartAsync(IEnumerable<string> masters)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var authority = CertificateAuthority.Open(CertificateAuthority.Create("kubernetes", now, 1, new RsaKeys()));
        var served = authority.Issue(
            new("kube-apiserver", null, CertificateUsage.Server, ["apiserver.cluster.local", .. masters]),
            now,
            1,
            new RsaKeys()
        );
        var client = authority.Issue(new("kubernetes-admin", "system:masters", CertificateUsage.Client, []), now, 1, new RsaKeys());
        var profile = new KubeconfigProfile("admin.conf", "kubernetes-admin", "system:masters", $"https://apiserver.cluster.local:{Port}");
        var kubeconfig = AdminKubeconfig.Read(KubeconfigText.Of(profile, authority.Certificate, client));

        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(k => k.Listen(IPAddress.Any, Port, l => l.UseHttps(h =>
                    {
                        h.ServerCertificate = X509Certificate2.CreateFromPem(served.Certificate, served.Key);
                        h.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
                        h.ClientCertificateValidation = (_, _, _) => true;
                    })));
        builder.WebHost.ConfigureKestrel(k => k.Listen(IPAddress.Loopback, EtcdPort));
        var app = builder.Build();
        var servers = new ApiServers(app, kubeconfig);
        app.MapGet("/api/v1/nodes", servers.ListAsync);
        app.MapGet("/apis/apiregistration.k8s.io/v1/apiservices", () => new { items = Array.Empty<object>() });
        app.MapGet("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/{name}", () =>
            new { spec = new { renewTime = DateTimeOffset.UtcNow } }
        );
        app.MapPost("/api/v1/namespaces/default/pods", () => new { kind = "Pod" });
        app.MapGet("/api/v1/pods", () => new { items = Array.Empty<object>() });
        app.MapGet("/api/v1/namespaces/kube-system/pods", () => new { items = Array.Empty<object>() });
        app.MapGet("/readyz", () => "ok");
        app.MapGet("/health", () => new { health = "true" });
        app.MapGet("/apis/apps/v1/namespaces/kube-system/deployments", () => Workloads("coredns"));
        app.MapGet("/apis/apps/v1/daemonsets", () => Workloads("kube-proxy", "calico-node", "node-exporter", "log-agent"));
        await app.StartAsync();
        return servers;
    }

    /// <summary>Adds a cluster, or another panel's cluster at the same addresses.</summary>
    public void Add(ClusterSpec spec)
    {
        var list = new
        {
            kind = "NodeList",
            apiVersion = "v1",
            metadata = new { },
            items = spec.Members.Select(Node),
        };
        var json = JsonSerializer.Serialize(list);
        lock (_nodes)
        {
            foreach (var master in spec.ControlPlane)
            {
                _nodes[master.Address] = json;
            }
        }
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private Task ListAsync(HttpContext context)
    {
        string json;
        lock (_nodes)
        {
            json = _nodes[$"{context.Connection.LocalIpAddress}"];
        }

        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(json, context.RequestAborted);
    }

    // Deployments or DaemonSets of about 8 KB each. As in real ones, much of it says who manages which field.
    private static object Workloads(params string[] names)
    {
        var env = Enumerable.Range(1, 60).Select(i => new { name = $"SETTING_NUMBER_{i}", value = "a usual value" }).ToList();
        var fields = env.ToDictionary(
            e => $"k:{e.name}",
            _ => new
            {
                name = new { },
                value = new { },
                valueFrom = new { },
            }
        );
        var items =
            from name in names
            let volume = new { name, hostPath = new { path = name == "calico-node" ? "/etc/cni/net.d" : "/var/log" } }
            let pod = new { containers = new[] { new { name, env } }, volumes = new[] { volume } }
            select new
            {
                metadata = new
                {
                    name,
                    @namespace = "kube-system",
                    managedFields = new[] { new { fieldsV1 = fields } },
                },
                spec = new { replicas = 2, template = new { spec = pod } },
                status = new
                {
                    readyReplicas = 2,
                    desiredNumberScheduled = 10,
                    numberReady = 10,
                },
            };
        return new { items };
    }

    // With as many images as a node reports at most, which are most of the text.
    private static object Node(ClusterMember member) =>
        new
        {
            metadata = new
            {
                name = member.NodeName,
                labels = member.Role == NodeRole.ControlPlane
                    ? new Dictionary<string, string> { ["node-role.kubernetes.io/master"] = "" }
                    : [],
            },
            status = new
            {
                conditions = new[] { new { type = "Ready", status = "True" } },
                addresses = new[] { new { type = "InternalIP", address = member.Address } },
                nodeInfo = new { kubeletVersion = Version },
                images = Enumerable
                    .Range(1, Images)
                    .Select(i => new
                    {
                        names = new[]
                        {
                            $"registry.example.org/team/service-{i}@sha256:{new string('0', 64)}",
                            $"registry.example.org/team/service-{i}:v1.0.0",
                        },
                        sizeBytes = 100_000_000,
                    }),
            },
        };
}
