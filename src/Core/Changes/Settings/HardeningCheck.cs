using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Asks a running cluster what more hardening would mean for its pods.</summary>
internal sealed class HardeningCheck(PlannerServices services, Cluster cluster, ClusterMember master)
{
    private const long MiB = 1 << 20;

    // kubelet's default for evictionHard.
    private const int EvictionMiB = 100;

    /// <summary>The warnings for the plan, or null.</summary>
    /// <exception cref="InvalidInputException">kubelet would reject running pods when it restarts with the reservation.</exception>
    public async Task<Message?> CheckAsync(SettingsChange change, CancellationToken cancellationToken)
    {
        var (before, after) = change;
        if (HardenedSettings.ReservesMemory(after) && !HardenedSettings.ReservesMemory(before))
        {
            var nodes = await services.Running.ReadRequestsAsync(cluster, cancellationToken);
            InvalidInputException.ThrowIfAny([.. nodes.SelectMany(CheckRoom)]);
        }

        var enforces = HardenedSettings.EnforcesBaseline(after) && !HardenedSettings.EnforcesBaseline(before);
        var refused = enforces ? await ReadRefusedAsync(cancellationToken) : [];
        var gaps = after.Hardening == before.Hardening ? [] : HardenedSettings.Gaps(after);
        var podsRefused = refused.Count > 0 ? HardeningMessages.PodsRefused(string.Join("; ", refused)) : null;
        return ChangesMessages.Together([.. gaps, podsRefused]);
    }

    private static IEnumerable<FieldError> CheckRoom(NodeRequests node)
    {
        var wanted = HardenedSettings.ReservedMiB(node.MemoryBytes);
        var free = (node.AllocatableMemoryBytes - node.RequestedMemoryBytes) / MiB;

        // A change that has stopped can have given the node its reservation.
        var isReserved = node.MemoryBytes - node.AllocatableMemoryBytes == (wanted + EvictionMiB) * MiB;
        if (free < wanted && !isReserved)
        {
            yield return new("hardening", HardeningMessages.NoRoom(node.Node, wanted, free));
        }
    }

    private async Task<IReadOnlyList<string>> ReadRefusedAsync(CancellationToken cancellationToken)
    {
        var read = await services.Members.RunAsync(
            [master],
            HardeningMessages.ReadPods,
            _ => PodSecurity.RefusedScript,
            PodSecurity.Lines,
            cancellationToken
        );
        return read[0].Answer ?? throw new ConflictException(read[0].Error!.Reason);
    }
}
