using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.EndToEnd.Faults;

/// <summary>Knows the current stage of each host, and causes the planned faults.</summary>
internal sealed class FaultTrigger(FaultPlan plan)
{
    private const int SigKill = 9;
    private const int SigStop = 19;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly ConcurrentDictionary<Guid, string> _stages = new();
    private readonly ConcurrentDictionary<Guid, string> _names = new();
    private readonly ConcurrentDictionary<FaultPoint, bool> _running = new();
    private readonly IReadOnlyList<FaultPoint> _points = plan.Read();

    /// <summary>Notes the stage of a host.</summary>
    public void Saw(Attempt attempt) => _stages[attempt.HostId] = attempt.Stage;

    /// <summary>Notes the hosts' names, because attempts contain only their IDs.</summary>
    public void Saw(Plan deployed)
    {
        foreach (var member in deployed.Members())
        {
            _names[member.HostId] = member.HostName;
        }
    }

    /// <summary>The first point of the host's current stage at that moment which was not reached yet, or null.</summary>
    public FaultPoint? Find(Guid hostId, FaultMoment when) =>
        _stages.TryGetValue(hostId, out var stage) && _names.TryGetValue(hostId, out var name)
            ? _points.FirstOrDefault(p => p.Stage == stage && p.Host == name && p.When == when && !plan.ReachedAt(p).HasValue)
            : null;

    /// <summary>The same for a command on the host, which can be a master's command for another host.</summary>
    public FaultPoint? Find(Guid hostId, FaultMoment when, string script) =>
        Find(hostId, when) is { OnMaster: false } own
            ? own
            : _stages
                .Keys.Select(id => Find(id, when))
                .FirstOrDefault(p => p is { OnMaster: true } && script.Contains(p.Command, StringComparison.Ordinal));

    /// <summary>Runs a command and causes the fault meanwhile. A background command runs on its host after it was started.</summary>
    public async Task<CommandResult> DisturbAsync(
        FaultPoint point,
        Func<Task<CommandResult>> run,
        bool detached,
        CancellationToken cancellationToken
    )
    {
        _running[point] = true;
        try
        {
            var running = run();
            if (detached)
            {
                // A start without a response may have reached its host. The fault then happens during the command anyway.
                await Task.WhenAny(running);
            }

            await Task.Delay(point.After, cancellationToken);
            await ReachAsync(point);
            return await running;
        }
        catch (OperationCanceledException)
        {
            // The panel is being stopped for a point of another host, so this command has lost it too.
            plan.TryReach(point);
            throw;
        }
        finally
        {
            _running.TryRemove(point, out _);
        }
    }

    /// <summary>Causes the fault, unless it has happened before.</summary>
    public async Task ReachAsync(FaultPoint point)
    {
        if (!plan.TryReach(point))
        {
            return;
        }

        switch (point.Action)
        {
            case FaultAction.Kill:
                // Running commands of other hosts lose the panel at the same moment. The next panel would not start them again.
                foreach (var other in _running.Keys)
                {
                    plan.TryReach(other);
                }

                Send(SigKill);
                await Task.Delay(Timeout.Infinite);
                break;
            case FaultAction.Freeze:
                Send(SigStop);
                break;
            default:
                var begun = Stopwatch.GetTimestamp();
                while (!plan.IsReleased(point) && Stopwatch.GetElapsedTime(begun) < Patience)
                {
                    await Task.Delay(CheckInterval);
                }

                break;
        }
    }

    /// <summary>Notes the result of a command that was sent late.</summary>
    public void Note(FaultPoint point, int exitCode) => plan.Note(point, exitCode);

    private static void Send(int signal)
    {
        if (NativeKill(Environment.ProcessId, signal) != 0)
        {
            throw new InvalidOperationException($"Signal {signal} was not sent: error {Marshal.GetLastPInvokeError()}.");
        }
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int NativeKill(int pid, int signal);
}
