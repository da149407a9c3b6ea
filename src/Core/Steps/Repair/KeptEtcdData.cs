using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Where etcd's old data outlasts the cleaning of its host: on the data disk, if there is one. Hosts append the date.</summary>
internal static class KeptEtcdData
{
    private const string Own = "/var/lib/etcd";

    public static string BeforeRebuild(ClusterSpec spec) => $"{spec.DataDirectory ?? "/var/lib"}/etcd-before-rebuild";

    public static string BeforeRestore(ClusterSpec spec) => $"{spec.DataDirectory ?? "/var/lib"}/etcd-before-restore";

    /// <summary>A script with the functions that move the data to this path.</summary>
    public static string Script(string name, ClusterSpec spec, string kept)
    {
        var staysInside = kept.StartsWith(Own + "/", StringComparison.Ordinal);
        var from = spec.DataDirectory is null || staysInside ? Own : $"{spec.DataDirectory}/clusterpanel/etcd";
        return ShellScript.Text(name, ("KEEP_ETCD", ShellScript.Text("keep-etcd-functions", ("FROM", from), ("KEPT", kept))));
    }
}
