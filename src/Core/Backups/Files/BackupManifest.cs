using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Backups;

/// <summary>The file <c>backup.json</c> in a cluster's backup.</summary>
/// <param name="Id">ID of the backup.</param>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="TakenAt">When the snapshot began.</param>
/// <param name="Spec">The cluster's settings, with its edits by hand, its version and its nodes.</param>
/// <param name="Hosts">How the panel reached the nodes.</param>
internal sealed record BackupManifest(Guid Id, Guid ClusterId, DateTimeOffset TakenAt, ClusterSpec Spec, IReadOnlyList<BackupHost> Hosts)
{
    /// <summary>Raise it if earlier panels cannot restore new backups.</summary>
    public const int CurrentFormat = 1;

    public int Format { get; init; } = CurrentFormat;

    /// <summary>The master's file with the keys that encrypt Secrets, or null.</summary>
    public string? EncryptionFile { get; init; }

    /// <summary>
    /// When each node that has responded had joined, by its name and its own clock. A node with the same value has not joined again since.
    /// Null in backups of earlier versions, which have only those of the owner's files that lie in kubeadm's folders.
    /// </summary>
    public IReadOnlyDictionary<string, long>? Joins { get; init; }

    /// <summary>The spec with the IDs and names that its hosts have in an inventory, which can be that of another panel.</summary>
    public ClusterSpec SpecIn(IReadOnlyList<Host> inventory) =>
        Spec with
        {
            NotCleaned = [],
            Members =
            [
                .. Spec.Members.Select(m =>
                    Hosts.FirstOrDefault(h => h.Id == m.HostId)?.FindIn(inventory) is { } host && host.Id != m.HostId
                        ? m with
                        {
                            HostId = host.Id,
                            HostName = host.Name,
                        }
                        : m
                ),
            ],
        };
}
