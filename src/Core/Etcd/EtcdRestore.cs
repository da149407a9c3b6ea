using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Etcd;

/// <summary>
/// Restores etcd from one master's data after a permanent loss of the quorum. That master becomes the only member of a new cluster.
/// </summary>
/// <remarks>
/// Restores a snapshot as in https://etcd.io/docs/v3.6/op-guide/recovery/ and does not use <c>--force-new-cluster</c>. The token gives the
/// cluster a new ID, so that it rejects members of the old one. Controllers must not see a revision twice:
/// https://github.com/etcd-io/etcd/issues/16028.
/// </remarks>
internal static class EtcdRestore
{
    private const string Work = HostDirectories.Root + "/recovery";

    /// <summary>The time limit in minutes.</summary>
    public const int Minutes = 20;

    /// <summary>A command that prints "yes" if a restore was started but not completed.</summary>
    public static string IsUnfinished => ShellScript.Text("restore-unfinished", ("WORK", Work));

    /// <summary>A command that prints "yes" if the panel has ever restored this cluster's etcd.</summary>
    public static string HasHappened { get; } = ShellScript.Text("etcd-restored");

    /// <summary>The script. If it was interrupted, it continues where it stopped.</summary>
    public static string Script { get; } = ShellScript.Text("restore-etcd");
}
