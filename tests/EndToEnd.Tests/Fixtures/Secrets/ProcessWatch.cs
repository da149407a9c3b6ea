using System.Text;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Repeatedly reads the arguments and environments of the panel's processes and of all processes on the lab's hosts.</summary>
internal sealed class ProcessWatch : IAsyncDisposable
{
    private static readonly string? OurNamespace = Namespace("/proc/self");

    private readonly TimeSpan _every;
    private readonly CancellationTokenSource _stop = new();
    private readonly HashSet<string> _seen = [];
    private readonly Task _task;

    public ProcessWatch(TimeSpan every)
    {
        _every = every;
        _task = Task.Run(RunAsync);
    }

    /// <summary>Stops it.</summary>
    /// <returns>Everything that it has read.</returns>
    public async Task<IReadOnlyCollection<string>> EndAsync()
    {
        await _stop.CancelAsync();
        await _task;
        return _seen;
    }

    public async ValueTask DisposeAsync()
    {
        await EndAsync();
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        var known = new Dictionary<string, string>();
        while (!_stop.IsCancellationRequested)
        {
            var current = new Dictionary<string, string>();
            foreach (var process in Directory.EnumerateDirectories("/proc").Where(d => char.IsAsciiDigit(Path.GetFileName(d)[0])))
            {
                // With the arguments of the last round, it still runs the same program, whose environment was read then.
                var arguments = Read(Path.Combine(process, "cmdline"));
                if (known.GetValueOrDefault(process) == arguments || TryRead(process, arguments))
                {
                    current[process] = arguments;
                }
            }

            known = current;
            await Task.Delay(_every);
        }
    }

    // False if the process has no environment yet.
    private bool TryRead(string process, string arguments)
    {
        if (Namespace(process) == OurNamespace && !PanelProcess.IsPanel(arguments))
        {
            return true;
        }

        var environment = Read(Path.Combine(process, "environ"));
        _seen.Add(arguments);
        _seen.Add(environment);
        return environment.Length > 0;
    }

    // Each of the lab's hosts has its own process IDs. The other processes on this machine belong to the tests and the machine.
    private static string? Namespace(string process) => Ended(() => new FileInfo(Path.Combine(process, "ns", "pid")).LinkTarget);

    private static string Read(string file) => Ended(() => Encoding.UTF8.GetString(File.ReadAllBytes(file))) ?? "";

    private static string? Ended(Func<string?> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The process has ended.
            return null;
        }
    }
}
