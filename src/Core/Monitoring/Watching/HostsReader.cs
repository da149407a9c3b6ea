using System.Collections.Concurrent;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Reads the <see cref="HostsHealth"/> of one cluster again and again. Unlike a single reading before a change, it does not let a dead
/// host delay the news about the others.
/// </summary>
/// <param name="connections">The connections to the cluster's hosts.</param>
/// <param name="views">Has the last reading, and the probes of the masters.</param>
/// <param name="contacts">Learns which workers do not respond.</param>
/// <param name="outdated">Called if a host that was too slow for a reading turns out to have gone, or to have returned.</param>
public sealed class HostsReader(NodeConnections connections, ClusterViews views, HostContacts contacts, Action outdated, TimeProvider time)
{
    private static readonly TimeSpan UsualPatience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PatienceAfterFailure = TimeSpan.FromSeconds(2);
    private readonly ConcurrentDictionary<Guid, Answers<NodeReading>> _workers = new();
    private readonly ConcurrentDictionary<Guid, Answers<ReturnedHost>> _notCleaned = new();

    /// <summary>Reads all hosts. Only one call may run at a time.</summary>
    public async Task<HostsHealth> ReadAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var (spec, began) = (cluster.Spec, time.GetUtcNow());
        KeepOnly(_workers, spec.Members);
        KeepOnly(_notCleaned, spec.NotCleaned);
        using var window = new SemaphoreSlim(MemberReader.Width);
        var etcd = Task.WhenAll(spec.ControlPlane.Select(m => UnlessSilentAsync(cluster.Id, m, ReadEtcdAsync, cancellationToken)));
        var left = Task.WhenAll(spec.NotCleaned.Select(m => LatestAsync(_notCleaned, m, ReadLeftAsync, window, cancellationToken)));
        var nodes = Task.WhenAll(
            spec.Members.Select(m =>
                m.Role == NodeRole.ControlPlane
                    ? UnlessSilentAsync(cluster.Id, m, ReadNodeAsync, cancellationToken)
                    : LatestAsync(_workers, m, ReadNodeAsync, window, cancellationToken)
            )
        );
        await Task.WhenAll(etcd, left, nodes);
        var health = HostsHealthService.Combine(spec, views.Of(cluster.Id).Health, await nodes, await etcd, await left, time.GetUtcNow());

        // The previous answer of a slow worker can show what a deployment did, which must not count as read after it.
        var drifting = (await nodes).IntersectBy(health.Drift.Select(d => d.Node.HostId), n => n.Member.HostId);
        return health with { BeganAt = drifting.Min(n => n.Answer?.BeganAt) ?? began };

        Task<(ClusterMember, NodeReading?, HostException?)> ReadNodeAsync(ClusterMember member, CancellationToken token) =>
            connections.RunAsync(
                member,
                MonitoringMessages.ReadNodeState,
                HostsHealthScript.Node(spec, member, views.Of(cluster.Id)),
                result => HostsHealthService.ReadNode(spec, member, result) with { BeganAt = began },
                token
            );

        Task<(ClusterMember, ReturnedHost?, HostException?)> ReadLeftAsync(ClusterMember host, CancellationToken token) =>
            ReturnedHost.ReadAsync(connections, cluster, host, token);
    }

    private static void KeepOnly<T>(ConcurrentDictionary<Guid, T> answers, IEnumerable<ClusterMember> members)
    {
        foreach (var id in answers.Keys.Except(members.Select(m => m.HostId)))
        {
            answers.TryRemove(id, out _);
        }
    }

    private Task<(ClusterMember, CommandResult?, HostException?)> ReadEtcdAsync(
        ClusterMember master,
        CancellationToken cancellationToken
    ) => connections.RunAsync(master, MonitoringMessages.ReadEtcdMembers, EtcdHealthScript.Text, result => result, cancellationToken);

    // The probe of a master finds out sooner that it is silent, and also notices its return.
    private async Task<(ClusterMember Member, T? Answer, HostException? Error)> UnlessSilentAsync<T>(
        Guid clusterId,
        ClusterMember master,
        Func<ClusterMember, CancellationToken, Task<(ClusterMember, T?, HostException?)>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var silent = views.OnceAsync(clusterId, v => v.ProbeOf(master)?.Error is not null, cancellation.Token);
        try
        {
            return !silent.IsCompleted && read(master, cancellation.Token) is var reading && await Task.WhenAny(reading, silent) == reading
                ? await reading
                : (master, null, (await silent).ProbeOf(master)!.Error);
        }
        finally
        {
            EndTheOther();
        }

        void EndTheOther() => cancellation.Cancel();
    }

    // A host that is slow keeps its previous answer. Its command continues, and the next reading does not start another.
    private async Task<(ClusterMember Member, T? Answer, HostException? Error)> LatestAsync<T>(
        ConcurrentDictionary<Guid, Answers<T>> all,
        ClusterMember member,
        Func<ClusterMember, CancellationToken, Task<(ClusterMember, T?, HostException?)>> read,
        SemaphoreSlim window,
        CancellationToken cancellationToken
    )
        where T : class
    {
        await window.WaitAsync(cancellationToken);
        try
        {
            var answers = all.GetOrAdd(member.HostId, _ => new());
            if (answers.Next is null or { IsCompleted: true })
            {
                answers.Last = answers.Next is { IsCompletedSuccessfully: true } done ? await done : null;
                answers.Next = ReadAndNoteAsync();
            }

            var next = answers.Next;
            if (answers.Last is not { } last || await next.EndsWithinAsync(last.Error is null ? UsualPatience : PatienceAfterFailure, time))
            {
                return await next;
            }

            _ = FollowAsync(next, last.Error is null);
            return last;
        }
        finally
        {
            window.Release();
        }

        async Task<(ClusterMember, T?, HostException?)> ReadAndNoteAsync()
        {
            var (_, answer, error) = await read(member, cancellationToken);
            if (error is not null)
            {
                contacts.Failed(member.HostId, error);
            }

            return (member, answer, error);
        }
    }

    private async Task FollowAsync<T>(Task<(ClusterMember Member, T? Answer, HostException? Error)> late, bool hadAnswered)
        where T : class
    {
        var hasAnswered = (await late).Error is null;
        if (hasAnswered != hadAnswered)
        {
            outdated();
        }
    }

    private sealed class Answers<T>
        where T : class
    {
        public (ClusterMember Member, T? Answer, HostException? Error)? Last { get; set; }

        public Task<(ClusterMember Member, T? Answer, HostException? Error)>? Next { get; set; }
    }
}
