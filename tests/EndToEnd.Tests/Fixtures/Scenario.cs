using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Hosts, a panel and its database for one test: the hosts are added and approved, and the package is registered.</summary>
internal sealed class Scenario : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly string? _connectionString;
    private readonly ProcessWatch _processes = new(TimeSpan.FromMilliseconds(250));
    private readonly List<Browser> _browsers = [];

    private Scenario(LabHosts lab, PanelProcess panel, PanelBackend backend, string dataDirectory, string? connectionString)
    {
        _connectionString = connectionString;
        Lab = lab;
        Panel = panel;
        Backend = backend;
        DataDirectory = dataDirectory;
    }

    public LabHosts Lab { get; }

    public PanelProcess Panel { get; private set; }

    public PanelBackend Backend { get; private set; }

    public string DataDirectory { get; private set; }

    /// <summary>Secrets that must not be found afterwards: in the panel's database, log, files and responses, or on hosts.</summary>
    public Canaries Canaries { get; } = new();

    /// <summary>The password of root and of ops on this scenario's hosts.</summary>
    public string Password { get; } = Canaries.NewPassword();

    /// <summary>The password of admin, the first administrator, whom <see cref="ApiAsync"/> creates.</summary>
    public string AdministratorPassword { get; } = Canaries.NewPassword();

    /// <summary>Sets that password for root and ops: the input of chpasswd, because everybody on the host can read its arguments.</summary>
    public string Passwords => $"root:{Password}\nops:{Password}\n";

    /// <summary>The package for quick scenarios, or null.</summary>
    public static string? Simulator =>
        Environment.GetEnvironmentVariable("CLUSTERPANEL_SIMULATOR_PACKAGE") is { Length: > 0 } path ? path : null;

    /// <summary>Why tests that are too slow for every day are skipped, or null.</summary>
    public static string? NotFull =>
        Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_FULL") == "yes" ? null : "too slow for every day: run it with ./test --full";

    /// <summary>The requested runs of the crash matrix ("Reboot-During"), or null for all. The whole matrix takes an hour.</summary>
    public static IReadOnlyList<string>? Faults =>
        Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_FAULTS") is { Length: > 0 } list ? list.Split(',') : null;

    /// <summary>Starts new hosts and a panel.</summary>
    /// <param name="hosts">The number of hosts.</param>
    /// <param name="connectionString">The panel's PostgreSQL database. Null for SQLite.</param>
    /// <param name="faults">Where the panel can fail. Null for a panel without faults.</param>
    /// <param name="release">The hosts' release of Debian. Null for the lab's own.</param>
    /// <param name="ownKeys">True for RSA keys as users get them. A search for a key would find related ones, too.</param>
    public static async Task<Scenario> BeginAsync(
        int hosts,
        string? connectionString = null,
        IReadOnlyList<FaultPoint>? faults = null,
        string? release = null,
        bool ownKeys = false
    )
    {
        Assert.SkipWhen(LabHosts.Missing is not null, LabHosts.Missing ?? "");
        Assert.SkipWhen(Simulator is null, "needs the simulator: run it by ./test, which sets CLUSTERPANEL_SIMULATOR_PACKAGE");
        var data = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;
        File.SetUnixFileMode(data, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        if (connectionString is not null)
        {
            var key = Path.Combine(data, "master.key");
            await File.WriteAllTextAsync(
                key,
                Convert.ToBase64String(System.Security.Cryptography.RandomNumberGenerator.GetBytes(32)) + "\n",
                None
            );
            File.SetUnixFileMode(key, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        var panel = new PanelProcess(data, connectionString) { HasOwnKeys = ownKeys };
        if (faults is not null)
        {
            panel.FaultFolder = Directory.CreateDirectory(Path.Combine(data, "faults")).FullName;
            new FaultPlan(panel.FaultFolder).Write(faults);
        }

        var lab = await BootAsync(hosts, release, panel);
        var scenario = new Scenario(lab, panel, await PanelBackend.OpenAsync(data, connectionString), data, connectionString);
        scenario.Canaries.Add("the hosts' password", scenario.Password);
        scenario.Canaries.Add("the master key", await File.ReadAllTextAsync(Path.Combine(data, "master.key"), None));
        await Task.WhenAll(lab.Hosts.Select(h => lab.RunAsync(h.Name, "chpasswd", scenario.Passwords)));
        return scenario;
    }

    /// <summary>Creates the first administrator, and returns an API client with a token of that account.</summary>
    public async Task<HttpClient> ApiAsync() =>
        await SetUpAsync() ?? throw new InvalidOperationException("The panel has an administrator already.");

    /// <summary>A browser with the panel's pages. What it receives is searched for secrets too.</summary>
    public async Task<Browser> BrowseAsync()
    {
        var browser = await Browser.OpenAsync(Panel.Address);
        _browsers.Add(browser);
        return browser;
    }

    /// <summary>Stops reading the processes for secrets, which takes CPU time that the baseline of a benchmark does not pay.</summary>
    public Task StopProcessWatchAsync() => _processes.EndAsync();

    /// <summary>A credential for root on the lab hosts.</summary>
    public Task<Credential> RootPasswordAsync() =>
        Backend.Credentials.AddAsync("root", "root", CredentialKind.Password, new CredentialSecrets { Password = Password }, null, None);

    /// <summary>Adds all lab hosts and additional ones, approves their keys, and reads their facts.</summary>
    public async Task<IReadOnlyList<Host>> AddHostsAsync(Credential credential, params NewHost[] additional)
    {
        var added = await Backend.Hosts.AddAsync(
            [.. Lab.Hosts.Select(h => new NewHost(h.Name, h.Address)), .. additional],
            credential.Id,
            null,
            None
        );
        return await Task.WhenAll(added.Select(ApproveAsync));
    }

    public async Task<Host> AddHostAsync(string name, Credential credential) =>
        await ApproveAsync(
            (await Backend.Hosts.AddAsync([new(name, Lab.Hosts.Single(h => h.Name == name).Address)], credential.Id, null, None))[0]
        );

    /// <summary>Loses the panel with its SQLite database and its keys, and starts an empty one.</summary>
    public async Task ReplacePanelAsync()
    {
        await KeepLogsAsync();
        await Backend.DisposeAsync();
        await Panel.DisposeAsync();
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        Array.ForEach(Directory.GetFiles(DataDirectory, "*", SearchOption.AllDirectories), File.Delete);
        Panel = new PanelProcess(DataDirectory, null);
        await Panel.StartAsync(LabUpstream.Setting);
        Backend = await PanelBackend.OpenAsync(DataDirectory, null);
    }

    /// <summary>Stops the panel, and starts another one in the data directory that <paramref name="move"/> returns.</summary>
    public async Task MovePanelAsync(Func<Task<string>> move)
    {
        await Backend.DisposeAsync();
        await Panel.TerminateAsync();
        await Panel.DisposeAsync();
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        DataDirectory = await move();
        Panel = new PanelProcess(DataDirectory, null) { HasUsers = Panel.HasUsers };
        await Panel.StartAsync(LabUpstream.Setting);
        Backend = await PanelBackend.OpenAsync(DataDirectory, null);
    }

    /// <summary>Gives the panel an earlier copy of its SQLite database, as its owner would.</summary>
    public async Task RestorePanelAsync(string backup)
    {
        await Backend.DisposeAsync();
        await Panel.TerminateAsync();
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        await PanelProcess.RunCommandAsync("restore", backup, "--yes", $"--Panel:DataDirectory={DataDirectory}");
        await Panel.StartAsync(LabUpstream.Setting);
        Backend = await PanelBackend.OpenAsync(DataDirectory, null);
    }

    /// <summary>A request for a cluster of these hosts: the first ones masters, the rest workers.</summary>
    public async Task<ClusterRequest> RequestAsync(IReadOnlyList<Host> hosts, int masters, string package)
    {
        var registered = await Backend.Packages.RegisterAsync(package, None);
        return new ClusterRequest
        {
            Name = "first",
            PackageId = registered.Id,
            MasterHostIds = [.. hosts.Take(masters).Select(h => h.Id)],
            WorkerHostIds = [.. hosts.Skip(masters).Select(h => h.Id)],
        };
    }

    /// <summary>Requests the plan and starts it. The cluster gets no schedule, so that no backup meets the faults of a test by chance.</summary>
    public async Task<Deployment> StartAsync(ClusterRequest request)
    {
        var preview = await Backend.Deployments.PreviewAsync(request, None);
        return await Backend.Deployments.StartAsync(request, preview.Hash, new(request.ClusterId), None);
    }

    /// <summary>Requests the plan of a change and starts it.</summary>
    public async Task<Deployment> StartAsync(ClusterChange change)
    {
        var preview = await Backend.Changes.PreviewAsync(change, None);
        return await Backend.Changes.StartAsync(change, preview.Hash, None);
    }

    /// <summary>Makes a change and asserts that it succeeds.</summary>
    public async Task DoAsync(ClusterChange change, TimeSpan limit) =>
        await EndsAsync(await StartAsync(change), DeploymentStatus.Succeeded, limit);

    /// <summary>Polls until the condition holds. Fails after the deadline, with the end of the log.</summary>
    public Task<Deployment> UntilAsync(Deployment deployment, Func<Deployment, IReadOnlyList<Attempt>, bool> condition, TimeSpan limit) =>
        UntilAsync(deployment, async now => condition(now, await Backend.Journal.ListAttemptsAsync(deployment.Id, None)), limit);

    /// <summary>
    /// Polls a command on a host until it succeeds. Entering the host takes longer than most commands, so each attempt polls there for
    /// three seconds.
    /// </summary>
    public Task UntilHostAsync(string host, string script, TimeSpan limit) =>
        Poll.UntilAsync(
            () =>
                Lab.TryAsync(
                    host,
                    $"end=$(($(date +%s) + 3)); until {{ {script}\n}}; do [ $(date +%s) -lt $end ] || exit 1; sleep 0.2; done"
                ),
            $"on {host}: {script}",
            limit
        );

    /// <summary>Waits for the deployment's end and asserts its status.</summary>
    public async Task<Deployment> EndsAsync(Deployment deployment, DeploymentStatus status, TimeSpan limit)
    {
        var ended = await UntilAsync(deployment, now => Task.FromResult(now.IsFinished), limit);
        Assert.True(ended.Status == status, $"{ended.Status}: {ended.Reason}\n{await LogEndAsync(deployment)}");
        return ended;
    }

    /// <summary>
    /// Waits until a stage has succeeded on all its hosts. With <c>./test --full</c>, waits until the whole deployment has: every day,
    /// other tests show that it continues from there.
    /// </summary>
    public async Task PassesAsync(Deployment deployment, string stage, TimeSpan limit)
    {
        if (NotFull is null)
        {
            await EndsAsync(deployment, DeploymentStatus.Succeeded, limit);
            return;
        }

        var hosts = (await Backend.Journal.ReadPlanAsync(deployment.Id, None)).Stages.Single(s => s.Key == stage).Hosts.Count;
        var now = await UntilAsync(
            deployment,
            (d, attempts) => d.IsFinished || attempts.Count(a => a.Stage == stage && a.Status == StepStatus.Succeeded) == hosts,
            limit
        );
        Assert.True(now.Status is DeploymentStatus.Running or DeploymentStatus.Succeeded, $"{now.Status}: {now.Reason}");
    }

    /// <summary>Every line of the log. Asserts that the sequence numbers have neither gaps nor duplicates.</summary>
    public async Task<IReadOnlyList<LogLine>> LogAsync(Deployment deployment)
    {
        var lines = new List<LogLine>();
        while (true)
        {
            var part = await Backend.Log.ReadAsync(deployment.Id, new LogQuery(lines.Count == 0 ? 0 : lines[^1].Sequence, 5000), None);
            lines.AddRange(part);
            if (part.Count == 0)
            {
                Assert.Equal(Enumerable.Range(1, lines.Count).Select(i => (long)i), lines.Select(l => l.Sequence));
                return lines;
            }
        }
    }

    /// <summary>
    /// Searches for secrets and stops everything. <see cref="ScenarioEndAttribute"/> reports problems here, in addition to the test's own
    /// failure.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await EndAsync();
        }
        catch (Exception e)
        {
            ScenarioEndAttribute.Failed(e);
        }
    }

    public Task<Host> ApproveAsync(Host host) => Backend.ApproveAsync(host);

    private async Task EndAsync()
    {
        var search = new CanarySearch(Canaries);
        try
        {
            search.Processes(await _processes.EndAsync());
            await KeepLogsAsync();
            if (Panel is { HasEnded: false, SetupCode: not null })
            {
                using var api = await SetUpAsync();
                if (api is not null)
                {
                    Assert.NotEmpty(await search.ApiAsync(api));
                }
            }

            var hosts = await Task.WhenAll(Lab.Hosts.Select(async h => (h.Name, IsOn: await Lab.TryAsync(h.Name, "true"))));
            await search.HostsAsync(Lab, [.. hosts.Where(h => h.IsOn).Select(h => h.Name)]);
        }
        finally
        {
            await _processes.DisposeAsync();
            await Backend.DisposeAsync();
            await Panel.DisposeAsync();
            await Lab.DisposeAsync();
        }

        search.Text("the panel's log", Panel.Output);
        search.Text("the pages' SignalR frames", string.Concat(_browsers.SelectMany(b => b.Frames)));
        await search.DatabaseAsync(DataDirectory, _connectionString);
        search.Folder(DataDirectory, "master.key");
        Directory.Delete(DataDirectory, recursive: true);
        Assert.Empty(search.Found);
    }

    private async Task<Deployment> UntilAsync(Deployment deployment, Func<Deployment, Task<bool>> condition, TimeSpan limit)
    {
        Deployment? now = null;
        await Poll.UntilAsync(
            async () =>
            {
                now = await Backend.Journal.FindAsync(deployment.Id, None);
                return await condition(now!);
            },
            async () => $"the deployment's condition. The log ends with:\n{await LogEndAsync(deployment)}",
            limit
        );
        return now!;
    }

    // The panel starts while the hosts boot.
    private static async Task<LabHosts> BootAsync(int hosts, string? release, PanelProcess panel)
    {
        var starting = panel.StartAsync(LabUpstream.Setting);
        try
        {
            var lab = await LabHosts.UpAsync(hosts, release);
            await starting;
            return lab;
        }
        catch
        {
            await panel.DisposeAsync();
            throw;
        }
    }

    // Null if there was an administrator before.
    private async Task<HttpClient?> SetUpAsync()
    {
        var api = new HttpClient { BaseAddress = new Uri(Panel.Address + "/") };
        if (await Panel.SetUpAsync(api, AdministratorPassword) is not { } token)
        {
            api.Dispose();
            return null;
        }

        Canaries.Add("the administrator's password", AdministratorPassword);
        Canaries.Add("the API token", token);
        return api;
    }

    // The slow scenarios take too long to run them again only to see what happened.
    private async Task KeepLogsAsync()
    {
        var file = Path.Combine(Repository.Output, $"deployments-of-{TestContext.Current.TestMethod?.MethodName ?? "benchmark"}.log");
        foreach (var deployment in NotFull is null ? (await Backend.Journal.ListAsync(null, 100, None)).Reverse() : [])
        {
            await File.AppendAllLinesAsync(file, (await LogAsync(deployment)).Select(Show), None);
        }
    }

    private async Task<string> LogEndAsync(Deployment deployment) =>
        string.Join('\n', (await LogAsync(deployment)).TakeLast(40).Select(Show));

    private static string Show(LogLine line) => $"{line.Time:HH:mm:ss} {line.Stage} {line.Host} {line.Text}";
}
