using System.Collections.Concurrent;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Measures on demand how much space volumes take. Changes and stores nothing.</summary>
public sealed class VolumeService(IAccess access, DiagnosisService diagnosis)
{
    /// <summary>These volumes with their used space, as far as their nodes tell it in time.</summary>
    public async Task<IReadOnlyList<NodeVolume>> MeasureAsync(
        Cluster cluster,
        IReadOnlyList<NodeVolume> volumes,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var byNode = volumes.ToLookup(v => v.Node);
        var measured = new ConcurrentDictionary<(string Node, string Name), NodeVolume>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = MemberReader.Width, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(cluster.Spec.Members.Where(m => byNode.Contains(m.NodeName)), options, MeasureOnAsync);
        return [.. volumes.Select(v => measured.GetValueOrDefault((v.Node, v.Name), v))];

        async ValueTask MeasureOnAsync(ClusterMember node, CancellationToken token)
        {
            List<NodeVolume> own = [.. byNode[node.NodeName]];
            try
            {
                foreach (var volume in await diagnosis.ReadAsync(node, VolumeUsage.Script(own), o => VolumeUsage.Parse(own, o), token))
                {
                    measured[(volume.Node, volume.Name)] = volume;
                }
            }
            catch (HostException)
            {
                // The space stays unknown, and the cluster's health reports the host.
            }
        }
    }
}
