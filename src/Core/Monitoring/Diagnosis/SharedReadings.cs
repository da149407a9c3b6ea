using System.Collections.Concurrent;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Lets callers who want the same at the same time share one command, so that many viewers cost a host no more than one.</summary>
public sealed class SharedReadings
{
    // As many as one page asks for, so that a slow log does not hide the rest of it.
    private const int MaxAtOnce = 4;

    private readonly ConcurrentDictionary<(Guid Host, string Script), Lazy<Task<CommandResult>>> _running = new();
    private readonly ConcurrentDictionary<Guid, SemaphoreSlim> _turns = new();

    /// <summary>The result of this script, if it is running or waiting on the host. Otherwise it is started.</summary>
    /// <param name="host">ID of the host.</param>
    /// <param name="run">Runs it. It needs its own timeout, because no single caller may cancel it.</param>
    internal Task<CommandResult> RunAsync(Guid host, string script, Func<Task<CommandResult>> run)
    {
        return _running.GetOrAdd((host, script), _ => new(InTurnAsync)).Value;

        async Task<CommandResult> InTurnAsync()
        {
            var turn = _turns.GetOrAdd(host, _ => new(MaxAtOnce));
            await turn.WaitAsync();
            try
            {
                return await run();
            }
            finally
            {
                _running.TryRemove((host, script), out _);
                turn.Release();
            }
        }
    }
}
