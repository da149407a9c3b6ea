using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The panel as users start it: a separate process, which can be killed.</summary>
internal sealed class PanelProcess : IAsyncDisposable
{
    // Compiled ahead of time, it needs a fraction of the CPU time to start.
    private static readonly string? Packaged = Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_PROGRAM") is { Length: > 0 } path
        ? path
        : null;

    private readonly string _dataDirectory;
    private readonly string? _connectionString;
    private readonly int _port = FreePort();
    private readonly List<string> _output = [];
    private Process? _process;

    public PanelProcess(string dataDirectory, string? connectionString)
    {
        _dataDirectory = dataDirectory;
        _connectionString = connectionString;
    }

    /// <summary>The program that was built with the tests. Panels run the packaged one instead if ./test names it.</summary>
    public static string Program { get; } =
        Path.Combine(Repository.Root, "artifacts", "bin", "Web", new DirectoryInfo(AppContext.BaseDirectory).Name, "ClusterPanel.Web.dll");

    /// <summary>Its output in the terminal so far.</summary>
    public string Output
    {
        get
        {
            lock (_output)
            {
                return string.Join('\n', _output);
            }
        }
    }

    public string Address => $"http://localhost:{_port}";

    /// <summary>The points at which it is disturbed, or null. Set it before the start.</summary>
    public string? FaultFolder { get; set; }

    /// <summary>True if it never uses <see cref="RelatedRsaKeys"/>.</summary>
    public bool HasOwnKeys { get; init; }

    /// <summary>True if there is an account. The panel then prints no setup code when it starts.</summary>
    public bool HasUsers { get; set; }

    /// <summary>True when it was started and has ended.</summary>
    public bool HasEnded => _process is { HasExited: true };

    /// <summary>Its maximum memory in MiB.</summary>
    public long PeakMemoryMiB => StatusMiB("VmHWM:");

    /// <summary>Its current memory in MiB.</summary>
    public long MemoryMiB => StatusMiB("VmRSS:");

    /// <summary>The part of <see cref="MemoryMiB"/> that is not pages of files, which the kernel can drop.</summary>
    public long OwnMemoryMiB => MemoryMiB - StatusMiB("RssFile:");

    /// <summary>The CPU time that it has used.</summary>
    public TimeSpan ProcessorTime => _process!.TotalProcessorTime;

    /// <summary>The one-time setup code that it printed; null if there is a user.</summary>
    public string? SetupCode { get; private set; }

    /// <summary>True for the arguments of a process that runs the panel.</summary>
    public static bool IsPanel(string arguments) =>
        arguments.Contains(Program, StringComparison.Ordinal)
        || (Packaged is not null && arguments.Contains(Packaged, StringComparison.Ordinal));

    /// <summary>Runs a command of the program, and returns its output.</summary>
    public static Task<string> RunCommandAsync(params string[] arguments) =>
        Shell.RunAsync(Packaged ?? "dotnet", Packaged is null ? [Program, .. arguments] : arguments, TimeSpan.FromMinutes(10));

    public async Task StartAsync(params string[] settings)
    {
        var start = new ProcessStartInfo(
            Packaged ?? "dotnet",
            [
                .. Packaged is null ? [Program] : Array.Empty<string>(),
                $"--Panel:Listen={Address}",
                $"--Panel:DataDirectory={_dataDirectory}",
                .. settings,
            ]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = _dataDirectory,
        };
        if (_connectionString is not null)
        {
            start.Environment["Database__ConnectionString"] = _connectionString;
            start.Environment["Panel__MasterKeyFile"] = Path.Combine(_dataDirectory, "master.key");
        }

        var hasRelatedKeys = RelatedRsaKeys.AreWanted && !HasOwnKeys;
        if (FaultFolder is not null || hasRelatedKeys)
        {
            start.Environment[RelatedRsaKeys.Variable] = hasRelatedKeys ? "yes" : "no";
            start.Environment["DOTNET_STARTUP_HOOKS"] = typeof(FaultPlan).Assembly.Location;
            start.Environment[FaultPlan.Variable] = FaultFolder;
        }

        var ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _process = new Process { StartInfo = start, EnableRaisingEvents = true };
        _process.Exited += (process, _) =>
        {
            // Until all output was read.
            ((Process)process!).WaitForExit();
            ready.TrySetException(new InvalidOperationException($"The panel ended:\n{string.Join('\n', _output)}"));
        };
        _process.OutputDataReceived += (_, e) => Take(e.Data, ready);
        _process.ErrorDataReceived += (_, e) => Take(e.Data, ready);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        await ready.Task.WaitAsync(TimeSpan.FromMinutes(2));
    }

    /// <summary>Creates the first administrator, and gives the client that account's API token. Null if the panel refuses it.</summary>
    public async Task<string?> SetUpAsync(HttpClient client, string password)
    {
        using var made = await client.PostAsJsonAsync(
            $"{Address}/api/v1/setup",
            new
            {
                code = SetupCode,
                userName = "admin",
                password,
            }
        );
        if (!made.IsSuccessStatusCode)
        {
            return null;
        }

        var token = (await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token").GetString()!;
        client.DefaultRequestHeaders.Authorization = new("Bearer", token);
        HasUsers = true;
        return token;
    }

    /// <summary>Like a power failure: without any cleanup.</summary>
    public async Task KillAsync()
    {
        _process!.Kill();
        await _process.WaitForExitAsync();
    }

    /// <summary>Stops it like systemd or Ctrl-C, and returns the duration.</summary>
    public async Task<TimeSpan> TerminateAsync()
    {
        var begun = Stopwatch.GetTimestamp();
        await SignalAsync("TERM");
        await _process!.WaitForExitAsync();
        return Stopwatch.GetElapsedTime(begun);
    }

    /// <summary>Sends it a signal: TERM, STOP, CONT.</summary>
    public Task SignalAsync(string name) => Shell.RunAsync("kill", [$"-{name}", $"{_process!.Id}"], TimeSpan.FromSeconds(10));

    public async ValueTask DisposeAsync()
    {
        if (_process is { HasExited: false })
        {
            await KillAsync();
        }

        _process?.Dispose();
        await File.WriteAllLinesAsync(Path.Combine(Repository.Output, $"panel-{Path.GetFileName(_dataDirectory)}-{_port}.log"), _output);
    }

    // See proc_pid_status(5).
    private long StatusMiB(string field) =>
        long.Parse(
            File.ReadAllLines($"/proc/{_process!.Id}/status")
                .Single(l => l.StartsWith(field, StringComparison.Ordinal))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1],
            System.Globalization.CultureInfo.InvariantCulture
        ) / 1024;

    private void Take(string? line, TaskCompletionSource ready)
    {
        if (line is null)
        {
            return;
        }

        lock (_output)
        {
            _output.Add(line);
        }

        if (line.StartsWith("Setup code: ", StringComparison.Ordinal))
        {
            SetupCode = line["Setup code: ".Length..];
        }

        // The last line of the start message.
        if (line.StartsWith(HasUsers ? "ClusterPanel is ready at" : "There are no users yet", StringComparison.Ordinal))
        {
            ready.TrySetResult();
        }
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
