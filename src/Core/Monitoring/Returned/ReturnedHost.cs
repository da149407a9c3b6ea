using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>What still runs on a host that left its cluster without being cleaned, and responds again.</summary>
/// <param name="Host">The host as it was a member.</param>
public sealed record ReturnedHost(ClusterMember Host)
{
    /// <summary>True if its API server can serve the cluster's old data, with a certificate that clients trust.</summary>
    public bool RunsApiServer { get; init; }

    /// <summary>True if the unit of a floating IP runs, or starts with the host.</summary>
    public bool SharesFloatingIps { get; init; }

    /// <summary>The cluster's floating IPs that it has.</summary>
    public IReadOnlyList<string> Holds { get; init; } = [];

    /// <summary>The panel that its mark names, or null if it has none.</summary>
    public Guid? Panel { get; init; }

    /// <summary>For repeated readings.</summary>
    internal static Task<(ClusterMember Member, ReturnedHost? Answer, HostException? Error)> ReadAsync(
        NodeConnections connections,
        Cluster cluster,
        ClusterMember host,
        CancellationToken cancellationToken
    ) =>
        connections.RunAsync(
            host,
            MonitoringMessages.CheckReachability,
            Script(cluster.Spec),
            r => Parse(cluster, host, r),
            cancellationToken
        );

    internal static string Script(ClusterSpec spec) => ShellScript.Text("returned-host", ("PORT", spec.ApiServerPort));

    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    internal static ReturnedHost Parse(Cluster cluster, ClusterMember host, CommandResult result)
    {
        var lines = HostAnswer.Read(host.HostName, MonitoringMessages.NodeAnswer, result.Output, HostAnswer.Lines);
        var mark = lines["owner"].FirstOrDefault("").Split(' ');
        // The programs on a host of another cluster are none of this one's business.
        var isOfCluster = mark is not [_, var other] || other == cluster.Id.ToString();
        return new(host)
        {
            RunsApiServer = isOfCluster && host.Role == Kubernetes.NodeRole.ControlPlane && lines["api-server"].Any(),
            SharesFloatingIps = isOfCluster && lines["unit"].Any(),
            Holds = [.. SharedIp.All.Select(ip => ip.AddressIn(cluster.Spec)).OfType<string>().Intersect(lines["address"])],
            Panel = Guid.TryParse(mark[0], out var panel) ? panel : null,
        };
    }
}
