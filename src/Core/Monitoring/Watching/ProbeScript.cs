using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The scripts that probe a master, and the parser of their output.</summary>
internal static class ProbeScript
{
    /// <summary>For the master itself.</summary>
    public static string Own(ClusterSpec spec, ClusterMember master) =>
        Text("probe-master", spec, master) + (spec.FloatingIp is null ? "" : "\n" + ShellScript.Text("probe-floating-ip"));

    /// <summary>For another node.</summary>
    public static string Witness(ClusterSpec spec, ClusterMember master) => Text("probe-api-server", spec, master);

    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static MasterProbe Parse(ClusterMember master, string output, DateTimeOffset beganAt)
    {
        var lines = HostAnswer.Read(master.HostName, MonitoringMessages.NodeAnswer, output, HostAnswer.Lines);
        var api = lines["api"].FirstOrDefault() switch
        {
            "000" => ApiServerState.Silent,
            ['5', _, _] => ApiServerState.NotReady,
            // An API server that refuses the request works, as far as the node can tell.
            "200" or ['4', _, _] => ApiServerState.Ready,
            _ => ApiServerState.Unknown,
        };
        return new(master, api, beganAt)
        {
            LacksEtcd = lines["lacks"].Any(),
            IsEtcdSlow =
                double.TryParse(lines["etcd-seconds"].FirstOrDefault(), CultureInfo.InvariantCulture, out var seconds)
                && seconds >= EtcdStalls.Shortest.TotalSeconds,
            HoldsFloatingIp = lines["holds"].Any(),
            CertificatesHash = lines["certificates"].FirstOrDefault(),
            IsEtcdHealthy = lines["etcd"].FirstOrDefault() switch
            {
                "200" => true,
                "503" => false,
                _ => null,
            },
        };
    }

    private static string Text(string name, ClusterSpec spec, ClusterMember master) =>
        ShellScript.Text(name, ("ADDRESS", master.Address), ("PORT", spec.ApiServerPort));
}
