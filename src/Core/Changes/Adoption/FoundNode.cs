using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>A node that another tool has made, as its own files describe it. Reading it needs no API.</summary>
/// <param name="Host">Its host, with facts.</param>
/// <param name="Values">The lines of <c>read-found-node.sh</c>.</param>
/// <param name="Certificates">Its certificates.</param>
internal sealed record FoundNode(Host Host, ILookup<string, string> Values, IReadOnlyList<NodeCertificate> Certificates)
{
    private const string NodePrefix = "CN=system:node:";
    private const int LongestValue = 253;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(50);

    public static string Script { get; } = ShellScript.Text("read-found-node");

    /// <summary>The credentials in a master's <c>admin.conf</c>. Null on workers, and if that file is invalid.</summary>
    public AdminKubeconfig? Administrator { get; init; }

    public bool IsMaster => Values.Contains("master");

    /// <summary>The hostname can have changed since it joined, but its certificate has not.</summary>
    public string Name =>
        Certificates
            .SelectMany(c => c.File is KubeletFiles.ClientFile or "/etc/kubernetes/kubelet.conf" ? c.Subject.Split(", ") : [])
            .FirstOrDefault(part => part.StartsWith(NodePrefix, StringComparison.Ordinal))
            ?[NodePrefix.Length..]
        ?? ClusterMember.NodeNameOf(Host.Facts!);

    /// <summary>Null for a runtime that the panel does not know, such as CRI-O or cri-dockerd.</summary>
    public RuntimeKind? Runtime =>
        this["kubelet-container-runtime-endpoint"] switch
        {
            null when this["kubelet-network-plugin"] == "cni" => RuntimeKind.Docker,
            null => RuntimeKind.Containerd,
            var socket when socket.EndsWith("/run/containerd/containerd.sock", StringComparison.Ordinal) => RuntimeKind.Containerd,
            _ => null,
        };

    /// <summary>The first value with this key, or null.</summary>
    public string? this[string key] => Values[key].FirstOrDefault();

    /// <summary>Null if the host is no node.</summary>
    /// <exception cref="HostException">The host does not respond, or its answer is invalid.</exception>
    public static async Task<FoundNode?> ReadAsync(Host host, IHostSession session, DateTimeOffset now, CancellationToken stop)
    {
        var described = await session.RunAsync(new(AdoptionMessages.ReadNode, Script, Timeout), stop);
        var values = HostAnswer.Read(host.Name, AdoptionMessages.NodeAnswer, described.Output, text => Parse(text, described.Redactor));
        if (!values.Contains("authority"))
        {
            return null;
        }

        var certificates = await session.RunAsync(new(MonitoringMessages.ReadCertificates, CertificateScript.Text, Timeout), stop);
        var node = new FoundNode(host, values, CertificateScript.Parse(Unknown(host), certificates, now));
        if (!node.IsMaster)
        {
            return node;
        }

        try
        {
            var kubeconfig = await session.RunAsync(new(AdoptionMessages.ReadKubeconfig, "cat /etc/kubernetes/admin.conf", Timeout), stop);
            return node with { Administrator = AdminKubeconfig.Read(kubeconfig.Output) };
        }
        catch (FormatException)
        {
            return node;
        }
    }

    /// <summary>A host as a member, before its name and role are known.</summary>
    public static ClusterMember Unknown(Host host) => new(host.Id, host.Name, host.Name, host.Address, NodeRole.Worker);

    /// <summary>All IPv4 addresses under which the cluster can know a host.</summary>
    public static IEnumerable<string> AddressesOf(Host host) =>
        (host.Facts is { } facts ? ClusterMember.AddressesOf(facts) : []).Select(a => a.Address).Prepend(host.Address);

    /// <summary>True if it has the CA of the cluster that these credentials are for.</summary>
    public bool BelongsTo(AdminKubeconfig cluster)
    {
        try
        {
            using var authority = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(this["authority"]!));
            return cluster.Trusts(authority);
        }
        catch (Exception e) when (e is FormatException or CryptographicException)
        {
            return false;
        }
    }

    /// <param name="known">The addresses of the cluster's Nodes, which tell the right one of a host with several.</param>
    public ClusterMember AsMember(IReadOnlyCollection<string> known) =>
        new(
            Host.Id,
            Host.Name,
            Name,
            this["master"]
                ?? this["kubelet-node-ip"]
                ?? AddressesOf(Host).FirstOrDefault(known.Contains)
                ?? ClusterMember.AddressOf(Host, new())
                ?? Host.Address,
            IsMaster ? NodeRole.ControlPlane : NodeRole.Worker
        )
        {
            GeneratedName = Host.Facts!.GeneratedName,
        };

    // A password that is a part of an address must not change it. Every value that is shown is checked first, or cleaned here.
    private static ILookup<string, string> Parse(string text, Redactor redactor) =>
        HostAnswer
            .Lines(text)
            .SelectMany(line => line, (line, value) => (line.Key, Value: value))
            .ToLookup(
                line => line.Key,
                line =>
                    line.Key == "authority" || Ipv4Networks.IsIPv4(line.Value)
                        ? line.Value
                        : redactor.Clean(HostAnswer.Text(AdoptionMessages.NodeAnswer, line.Value, LongestValue))
            );
}
