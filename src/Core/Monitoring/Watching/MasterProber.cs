using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Probes the masters of one cluster. To SSH, a master without power looks like a slow one for half a minute. Other nodes tell the
/// difference sooner, and also whether only the panel has lost its access.
/// </summary>
/// <param name="connections">The connections to the cluster's hosts.</param>
/// <param name="view">Returns the cluster's current view.</param>
/// <param name="report">Receives each result. A probe of a silent master has several.</param>
public sealed class MasterProber(NodeConnections connections, Func<ClusterView> view, Action<MasterProbe> report, TimeProvider time)
{
    private const int WitnessesOfEachRole = 2;

    // Longer than an election in etcd, during which no API server is ready.
    private static readonly TimeSpan SecondLook = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan AskWitnessesAfter = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan WitnessTimeout = TimeSpan.FromSeconds(7);

    /// <summary>Probes a master. A new result that is bad counts only after a second look.</summary>
    public async Task ProbeAsync(ClusterSpec spec, ClusterMember master, CancellationToken cancellationToken)
    {
        var again = time.GetUtcNow() + SecondLook;
        var stalls = view().ProbeOf(master)?.Stalls ?? EtcdStalls.None;
        var probe = WithStalls(await LookAsync(spec, master, cancellationToken), stalls);
        if (!probe.IsGood && !probe.Agrees(view().ProbeOf(master)))
        {
            var pause = again - time.GetUtcNow();
            await Task.Delay(pause > TimeSpan.Zero ? pause : TimeSpan.Zero, time, cancellationToken);
            probe = WithStalls(await LookAsync(spec, master, cancellationToken), probe.Stalls);
        }

        report(probe);
    }

    // A deployment restarts etcd on purpose, and loads its host.
    private MasterProbe WithStalls(MasterProbe probe, EtcdStalls earlier) =>
        probe with
        {
            Stalls = view().Deployment is { Deployment.IsFinished: false }
                ? earlier with
                {
                    Since = null,
                }
                : earlier.After(probe, time.GetUtcNow()),
        };

    // The less the other nodes confirm that a master is dead, the longer it may take. A deployment restarts API servers on purpose.
    private TimeSpan PatienceIf(ApiServerState seen) =>
        TimeSpan.FromSeconds(
            seen switch
            {
                _ when view().Deployment is { Deployment.IsFinished: false } => 20,
                ApiServerState.Silent => 7,
                ApiServerState.Unknown => 10,
                _ => 20,
            }
        );

    private async Task<MasterProbe> LookAsync(ClusterSpec spec, ClusterMember master, CancellationToken cancellationToken)
    {
        var began = time.GetUtcNow();

        // The master's own probe is never canceled for being slow. A host whose logins are slow would otherwise stay silent forever.
        var own = AskAsync(master, master, ProbeScript.Own(spec, master), cancellationToken);
        while (!await own.EndsWithinAsync(AskWitnessesAfter, time))
        {
            var witnesses = AskWitnessesAsync(spec, master, cancellationToken);
            if (await Task.WhenAny(own, witnesses) == own)
            {
                break;
            }

            var (seen, last) = (await witnesses, view().ProbeOf(master));
            var patience = last?.Error is null ? began + PatienceIf(seen.Api) - time.GetUtcNow() : TimeSpan.Zero;

            // The first probe includes a login, which may have to wait for those of many other hosts.
            if (!await own.EndsWithinAsync(patience, time) && (last is not null || seen.Api == ApiServerState.Silent))
            {
                var error = last?.Error ?? new HostUnreachableException(master.HostName, WatchMessages.HostSilent(master.HostName));
                report(seen with { Error = error });
            }
        }

        var (_, probe, failure) = await own;
        return probe ?? await AskWitnessesAsync(spec, master, cancellationToken) with { Error = failure };
    }

    // The first response counts, because some of them may have died with the master.
    private async Task<MasterProbe> AskWitnessesAsync(ClusterSpec spec, ClusterMember master, CancellationToken cancellationToken)
    {
        var (known, began) = (view(), time.GetUtcNow());
        var unreachable = known.Unreachable(spec).Select(u => u.Host.HostId).ToHashSet();
        var witnesses = known
            .Existing(spec)
            .Where(m => m.HostId != master.HostId && (known.ProbeOf(m) is { } its ? its.Error is null : !unreachable.Contains(m.HostId)))
            .GroupBy(m => m.Role)
            .SelectMany(role => role.Take(WitnessesOfEachRole));
        var asked = witnesses.Select(w => AskWitnessAsync(spec, w, master, cancellationToken)).ToList();
        while (asked.Count > 0)
        {
            var first = await Task.WhenAny(asked);
            if (await first is { Api: not ApiServerState.Unknown } seen)
            {
                return seen;
            }

            asked.Remove(first);
        }

        return new(master, ApiServerState.Unknown, began);
    }

    private async Task<MasterProbe?> AskWitnessAsync(
        ClusterSpec spec,
        ClusterMember witness,
        ClusterMember master,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(WitnessTimeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return (await AskAsync(witness, master, ProbeScript.Witness(spec, master), cancellation.Token)).Answer;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    private Task<(ClusterMember Member, MasterProbe? Answer, HostException? Error)> AskAsync(
        ClusterMember node,
        ClusterMember master,
        string script,
        CancellationToken cancellationToken
    )
    {
        var began = time.GetUtcNow();
        return connections.RunAsync(
            node,
            WatchMessages.ProbeMaster,
            script,
            result => ProbeScript.Parse(master, result.Output, began),
            cancellationToken
        );
    }
}
