using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Accounts;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Web.Commands;

/// <summary>
/// The panel that a command runs in its own process. Several can use one database, as other panels do. Nobody else gets its token, so no
/// command depends on another one.
/// </summary>
/// <param name="directory">The data directory.</param>
/// <param name="build">Builds the panel with additional settings, and opens its database.</param>
internal sealed class TemporaryPanel(string directory, Func<string[], Task<WebApplication>> build) : IAsyncDisposable
{
    private const string Address = "http://127.0.0.1:0";

    private readonly Lock _gate = new();
    private Task<PanelLogin>? _start;
    private WebApplication? _app;
    private FileStream? _use;
    private string? _cluster;

    /// <summary>What the user must know after Ctrl+C.</summary>
    public string Interrupted =>
        _cluster is null
            ? "No deployment has started. To continue, run the command again."
            : $"The deployment is paused, because its panel has ended with this command. To continue: {Resume(_cluster)}";

    /// <summary>True if its database does not exist yet.</summary>
    public bool IsNew { get; init; }

    /// <summary>False if the command continues unfinished deployments, and so need not name them.</summary>
    public bool NamesUnfinished { get; set; } = true;

    /// <summary>Starts at the first call, so that a command with wrong flags makes no data directory.</summary>
    public Task<PanelLogin> StartAsync()
    {
        lock (_gate)
        {
            return _start ??= StartOnceAsync();
        }
    }

    /// <summary>Runs the deployments of a cluster from now on.</summary>
    public void WorkFor(Guid clusterId, string name)
    {
        _cluster = name;
        _app!.Services.GetRequiredService<WorkScope>().Allow(clusterId);
    }

    /// <summary>Makes a backup that is due, because no schedule runs after the command. A failure is only a warning.</summary>
    public async Task BackUpIfDueAsync(Guid clusterId, string name, DeploymentView view, CancellationToken cancellationToken)
    {
        await using var scope = _app!.Services.CreateAsyncScope();
        var store = scope.ServiceProvider.GetRequiredService<IBackupStore>();
        var scheduler = scope.ServiceProvider.GetRequiredService<BackupScheduler>();
        var now = scope.ServiceProvider.GetRequiredService<TimeProvider>().GetUtcNow();
        var states = await store.ListStatesAsync(cancellationToken);
        if (states.FirstOrDefault(s => s.Schedule.ClusterId == clusterId && s.Schedule.DueAt <= now) is not { Schedule: var due })
        {
            return;
        }

        WorkFor(clusterId, name);
        if (await scheduler.StartAsync(due, cancellationToken) is { } started)
        {
            Terminal.Print($"Back up cluster {name}", "bold");
            await view.ShowAsync(started);
        }

        await scheduler.DeleteExpiredAsync(cancellationToken);
        var after = (await store.ListStatesAsync(cancellationToken)).FirstOrDefault(s => s.Schedule.ClusterId == clusterId);
        if ((after?.Failure?.Reason ?? after?.Schedule.Problem) is { } reason)
        {
            Terminal.Print($"Warning: The backup has failed. {reason.English}", "yellow");
            Terminal.Say($"To try again: clusterpanel backups create --cluster {name}");
        }
    }

    /// <summary>Stops the panel. It releases its lease, so that the next one can continue at once.</summary>
    public async ValueTask DisposeAsync()
    {
        await ((Task?)_start ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_app is not null)
        {
            await _app.StopAsync();
            await _app.DisposeAsync();
        }

        await (_use?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private static string Resume(string cluster) => $"clusterpanel resume --cluster {cluster}";

    private async Task<PanelLogin> StartOnceAsync()
    {
        var service = File.Exists(Path.Combine(AppContext.BaseDirectory, "service"))
            ? "sudo clusterpanel service install"
            : "install the .deb or .rpm";
        Terminal.Say($"No panel runs here, so this command runs one until it ends, with the data in {directory}.");
        Terminal.Say($"Health, schedules and notifications need a running panel: {service}, or run clusterpanel without a command.");
        _app = await build([$"--urls={Address}", $"--Panel:Listen={Address}"]);

        // An installation does not move the directory while this file is locked.
        _use = new(Path.Combine(directory, "commands.lock"), FileMode.OpenOrCreate, FileAccess.Read, FileShare.Read);
        await _app.StartAsync();
        var earlier = await _app.Services.GetRequiredService<FirstRun>().FindEarlierAsync(CancellationToken.None);
        foreach (var line in earlier?.Lines() ?? [])
        {
            Terminal.Say(line);
        }

        var deployments = await _app.Services.GetRequiredService<IDeploymentStore>().ListAsync(null, 100, CancellationToken.None);
        foreach (var open in deployments.Where(d => NamesUnfinished && d.IsInTheWay))
        {
            Terminal.Say(
                $"Note: A deployment of cluster {open.ClusterName} is not finished. Unless another command runs it, it is paused. "
                    + $"To continue: {Resume(open.ClusterName)}"
            );
        }

        return new(_app.Urls.Single(), _app.Services.GetRequiredService<TokenFile>().Token, null);
    }

    /// <summary>Leaves Ctrl+C to the command. The framework's own lifetime would stop the panel under it.</summary>
    internal sealed class Lifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
