using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a restore must know about a host to tell whether a backup knows it as it is.</summary>
/// <param name="Owner">The panel and the cluster in its mark, or nothing.</param>
/// <param name="Kubelet">The version of its kubelet. Null if the host is no node.</param>
/// <param name="Join">What <see cref="BackupManifest.Joins"/> has for it, unless it has joined again since.</param>
/// <param name="Age">How long it has been a node.</param>
internal sealed record NodeSince(IReadOnlyList<string> Owner, KubernetesVersion? Kubelet, long Join, TimeSpan Age)
{
    /// <summary>The version of a master's API server, or null.</summary>
    public KubernetesVersion? ApiServer { get; init; }

    public static string Script(ClusterSpec spec) => ShellScript.Text("node-since", ("JOINED_AT", SaveBackup.JoinedAt(spec)));

    /// <summary>True if the node has not joined again since a backup. If the backup lacks its join, the node's age decides.</summary>
    /// <param name="before">A moment before the host was read.</param>
    public bool IsIn(BackupManifest backup, ClusterMember node, DateTimeOffset before)
    {
        if (!HasVersionOf(backup.Spec))
        {
            return false;
        }

        if (backup.Joins is { } joins && joins.TryGetValue(node.NodeName, out var join))
        {
            return join == Join;
        }

        return Age >= before - backup.TakenAt;
    }

    public static NodeSince Parse(string output)
    {
        var lines = HostAnswer.Lines(output);
        return new(
            HostAnswer.Text("owner", lines["owner"].FirstOrDefault("").Trim(), 100).Split(' ', StringSplitOptions.RemoveEmptyEntries),
            KubernetesVersion.TryParse(lines["kubelet"].FirstOrDefault(""), out var version) ? version : null,
            HostAnswer.Number("joined", lines["joined"].FirstOrDefault("0"), 0, long.MaxValue),
            TimeSpan.FromSeconds(HostAnswer.Number("age", lines["age"].FirstOrDefault("0"), 0, uint.MaxValue))
        )
        {
            ApiServer = KubernetesVersion.TryParse(lines["api-server"].FirstOrDefault(""), out var served) ? served : null,
        };
    }

    // With packages of apt or dnf, kubelet often has another patch than the control plane.
    private bool HasVersionOf(ClusterSpec spec) =>
        spec.OtherMaker is null
            ? Kubelet == spec.Version
            : Kubelet?.Minor <= spec.Version.Minor && (ApiServer ?? spec.Version) == spec.Version;
}
