using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>
/// Runs the stages of a real plan with their real commands, while the test does each step's work. Unlike <see cref="RunnerBench"/>, it
/// neither renews a lease nor reads requests every second, so an hour passes at once.
/// </summary>
internal sealed class GroupsBench
{
    private readonly Plan _plan;

    public GroupsBench(Plan plan)
    {
        _plan = plan;
        Store = new FakeDeploymentStore(Time);
    }

    public SteppingTime Time { get; } = new();

    public FakeDeploymentStore Store { get; }

    public FakeSessions Sessions { get; } = new();

    /// <summary>The names of the hosts that join in the group that runs.</summary>
    public IReadOnlyList<string> JoiningNow { get; private set; } = [];

    /// <summary>Runs until the plan ends or a group fails.</summary>
    public void Run(Func<Stage, StepContext, Task> work) => Virtual.Run(Time, () => RunAsync(work));

    private async Task RunAsync(Func<Stage, StepContext, Task> work)
    {
        var steps = new StepCatalog([.. _plan.Stages.Select(s => new FakeStep(s.Key, (context, _) => work(s, context)))]);
        var hosts = new FakeHostStore(Enumerable.Range(1, 9).Select(Samples.Host));
        await using var log = await DeploymentLog.OpenAsync(Store, RunnerBench.Lease, Time, CancellationToken.None);
        await using var pool = new SessionPool(hosts, Sessions, new FakeCredentialStore(Samples.CredentialId), log.Redactor);
        using var requests = new RunRequests(Store, Samples.DeploymentId);
        using var running = new CancellationTokenSource();
        var run = new DeploymentRun
        {
            Lease = RunnerBench.Lease,
            Input = new(Samples.ClusterId, _plan.Spec, Samples.Package()),
            Stages = [.. _plan.Stages.Select(s => s with { Step = s.Key })],
            Joining = _plan.Joining().Select(m => m.HostId).ToHashSet(),
            LeavingAfterJoin = [.. _plan.LeavingAfterJoin()],
            Fence = Samples.Fence,
            Leases = Store,
            Clusters = new FakeClusterStore(),
            Backups = Backups.SampleBackup.Vault(),
            Hosts = hosts,
            Kubeconfigs = new FakeKubeconfigStore(),
            Pieces = new FakePackagePieces(),
            Images = new FakeImageStore(),
            Verdicts = new FakeHealthVerdicts(),
            Log = log,
            Sessions = pool,
            Requests = requests,
            LogLimits = LogLimits.Default,
            Time = Time,
            Keys = Samples.Keys,
        };
        foreach (var group in DeploymentRunner.Groups(run.Stages))
        {
            JoiningNow = [.. (_plan with { Stages = group }).Joining().Select(m => m.HostName)];
            if (await new GroupRun(run, group, steps).RunAsync(running) is not null)
            {
                return;
            }
        }
    }
}
