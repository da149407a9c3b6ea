using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Etcd;

/// <summary>Shell texts about the etcd of masters, for steps.</summary>
internal static class EtcdText
{
    /// <summary>
    /// The shell function <c>etcd</c>: etcdctl for this master's own member. It uses the package's etcdctl, or the one in etcd's container,
    /// which works without the API.
    /// </summary>
    public static string Function { get; } = ShellScript.Text("etcd-function");

    /// <summary>Prints the members and their health, for <see cref="EtcdMemberList.Parse(string)"/>.</summary>
    public static string Members { get; } = ShellScript.Text("etcd-members");

    /// <summary>Prints those of the addresses where an etcd member responds.</summary>
    public static string Responding(IEnumerable<string> addresses) =>
        ShellScript.Text("responding-members", ("ADDRESSES", string.Join(' ', addresses)));

    /// <summary>
    /// Transfers leadership away from this master's etcd, because nothing can be written until the others have elected a leader. Does
    /// nothing if etcd does not respond.
    /// </summary>
    public static string HandOver { get; } = ShellScript.Text("hand-over-etcd");

    // Enough for a database of 8 GiB, the maximum that etcd recommends (https://etcd.io/docs/v3.4/dev-guide/limit/), on a disk with 30
    // MB/s.
    public const int SnapshotMinutes = 5;

    /// <summary>Saves and verifies a snapshot of this master's etcd. Needs <see cref="Function"/>.</summary>
    /// <param name="name">Name of the file in the panel's directory for snapshots.</param>
    public static string Snapshot(string name) => ShellScript.Text("snapshot-etcd", ("MINUTES", SnapshotMinutes), ("NAME", name));

    /// <summary>Saves a snapshot, then removes the member whose ID it reads.</summary>
    public static string RemoveMember { get; } = ShellScript.Text("remove-etcd-member", ("SNAPSHOT", Snapshot("before-removal")));

    /// <summary>Restarts etcd with another quota, or rolls back if it does not start.</summary>
    /// <param name="argument">The argument of etcd.</param>
    /// <param name="address">The master's address.</param>
    /// <param name="port">The port of its API server.</param>
    public static string SetQuota(string argument, string address, int port) =>
        ShellScript.Text("set-etcd-quota", ("ARGUMENT", argument), ("ADDRESS", address), ("PORT", port));

    /// <summary>
    /// Prints "strict" if kubelet restarts this master's etcd while an alarm is active, otherwise "relaxed". The ID of etcd's container
    /// follows, if it runs.
    /// </summary>
    public static string Probes { get; } = ShellScript.Text("etcd-probes");

    /// <summary>Restarts etcd with probes that ignore alarms, or rolls back if it does not start.</summary>
    /// <remarks>
    /// Newer versions of kubeadm add parameters to <c>/health</c> (https://github.com/kubernetes/kubernetes/pull/110744). The etcd of older
    /// ones ignores them: <c>exclude</c> works since 3.4.19 and 3.5.2, <c>serializable</c> since 3.5.3, and Kubernetes 1.19 to 1.21 use
    /// 3.4.13. Every etcd serves <c>/metrics</c> on the same port, also during an alarm and without a quorum.
    /// </remarks>
    public static string RelaxProbes(string address, int port) =>
        ShellScript.Text("relax-etcd-probes", ("ADDRESS", address), ("PORT", port));

    /// <summary>
    /// The shell function <c>rewrite</c>, which sets the quota in kubeadm's ClusterConfiguration. It removes the argument wherever it is,
    /// and adds it as the first one of etcd.local.extraArgs: in a map, or in a list from v1beta4 on.
    /// </summary>
    /// <param name="bytes">The quota (<see cref="EtcdQuota.Argument"/>).</param>
    public static string RewriteQuota(string bytes) => ShellScript.Text("rewrite-quota-function", ("QUOTA", bytes));

    /// <summary>
    /// Restarts kubelet if it rejects etcd's static pod. A kubelet that has just started does not know its disk yet ("invalid capacity 0 on
    /// image filesystem") and permanently rejects a pod that requests ephemeral storage at that moment. The watch runs in the background
    /// and ends with the script's unit.
    /// </summary>
    public static string Watch(string nodeName) => ShellScript.Text("watch-etcd", ("NODE", nodeName));

    /// <summary>
    /// Prints "right" if this master's etcd responds, and "refused" if the current kubelet has rejected its static pod. This is the race of
    /// <see cref="Watch"/>. On a running master it happens when kubelet starts while the Node is missing.
    /// </summary>
    public static string State(string nodeName) => ShellScript.Text("etcd-state", ("NODE", nodeName));
}
