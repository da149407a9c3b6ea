using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>A runner with fakes for everything around it, for plans of <see cref="FakeStep"/>.</summary>
internal sealed class RunnerBench
{
    private readonly List<IStep> _steps = [];
    private readonly List<Stage> _stages = [];
    private readonly Dictionary<string, StepImpact> _impacts = [];

    public RunnerBench()
    {
        Store = new FakeDeploymentStore(Time, Clusters);
        Clusters.Clusters.Add(
            new Cluster
            {
                Id = Samples.ClusterId,
                Name = "blue",
                Spec = Samples.Spec(),
            }
        );
    }

    public static Lease Lease { get; } = new(Samples.ClusterId, Samples.DeploymentId, "panel-1:42:abcd", 7);

    public LogLimits Limits { get; set; } = LogLimits.Default;

    public int Format { get; init; } = Plan.CurrentFormat;

    public SteppingTime Time { get; } = new();

    public FakeDeploymentStore Store { get; }

    public FakeClusterStore Clusters { get; } = new();

    public FakePackageStore Packages { get; } = new(Samples.Package());

    public FakeSessions Sessions { get; } = new();

    public FakeHostStore Hosts { get; } = new(Enumerable.Range(1, 5).Select(Samples.Host));

    /// <summary>What the deployment waits for, or null.</summary>
    public DeploymentStart? Start { get; set; }

    /// <summary>The states that the cluster reaches before the end of the plan.</summary>
    public IReadOnlyList<Milestone>? Milestones { get; set; }

    /// <summary>The cluster after the plan.</summary>
    public ClusterSpec Spec { get; init; } = Samples.Spec();

    /// <summary>The events in order: start and end of every step.</summary>
    public List<string> Events { get; } = [];

    /// <summary>Work that takes a second.</summary>
    public static Task Pause(StepContext context, CancellationToken stop) => Task.Delay(TimeSpan.FromSeconds(1), context.Time, stop);

    /// <summary>Adds a stage on hosts h1 to hN.</summary>
    public RunnerBench Stage(string key, int width, int hosts, Func<StepContext, CancellationToken, Task> work, bool withPrevious = false)
    {
        async Task RunAsync(StepContext context, CancellationToken stop)
        {
            Events.Add($"{key} {context.Target.HostName} begins");
            await work(context, stop);
            Events.Add($"{key} {context.Target.HostName} ends");
        }

        var step = new FakeStep(key, RunAsync) { Impact = _impacts.GetValueOrDefault(key) };
        _steps.Add(step);
        var members = Samples.Spec().Members.Take(hosts).Select(m => new StageHost(m, step.Commands(Samples.Input(), m)));
        _stages.Add(
            new Stage(key, key, step.Title, width, [.. members])
            {
                WithPrevious = withPrevious,
                MayRepeat = key == "check",
                Effect = AllSteps.Catalog.Keys.Contains(key) ? AllSteps.Catalog.Find(key).Effect : StageEffect.None,
            }
        );
        return this;
    }

    /// <summary>Adds the stages of a real plan. Every stage has a step of its own, which does the work of the test.</summary>
    public RunnerBench StagesOf(Plan plan, Func<StepContext, CancellationToken, Task> work)
    {
        foreach (var stage in plan.Stages)
        {
            _impacts[stage.Key] = AllSteps.Catalog.ImpactOf(stage);
            Stage(stage.Key, stage.Width, 1, work);
            var commands = _stages[^1].Hosts[0].Commands;
            _stages[^1] = stage with { Step = stage.Key, Hosts = [.. stage.Hosts.Select(h => new StageHost(h.Member, commands))] };
        }

        return this;
    }

    /// <summary>Makes the last stage one whose failures are warnings.</summary>
    public RunnerBench MakeOptional()
    {
        _stages[^1] = _stages[^1] with { Optional = true };
        return this;
    }

    /// <summary>Changes the last stage.</summary>
    public RunnerBench Change(Func<Stage, Stage> change)
    {
        _stages[^1] = change(_stages[^1]);
        return this;
    }

    /// <summary>Makes the last stage one that cordons its hosts.</summary>
    public RunnerBench Cordoning()
    {
        _stages[^1] = _stages[^1] with { Effect = StageEffect.Cordons };
        return this;
    }

    /// <summary>Makes the last stage one that another one undoes.</summary>
    public RunnerBench UndoneBy(string key)
    {
        _stages[^1] = _stages[^1] with { UndoneBy = key };
        return this;
    }

    /// <summary>Limits how many hosts are between the start of the last stage and the end of its group.</summary>
    public RunnerBench InWaves(int hosts, int mostFailed = 0)
    {
        _stages[^1] = _stages[^1] with { Wave = hosts, MostFailed = mostFailed };
        return this;
    }

    /// <summary>Lets the deployment pause before the last stage.</summary>
    public RunnerBench MakePausable()
    {
        _stages[^1] = _stages[^1] with { MayPause = true };
        return this;
    }

    /// <summary>Removes the background commands from the last stage.</summary>
    public RunnerBench WithoutBackground()
    {
        var stage = _stages[^1];
        _stages[^1] = stage with
        {
            Hosts = [.. stage.Hosts.Select(h => new StageHost(h.Member, [.. h.Commands.Where(c => c.Kind != CommandKind.Background)]))],
        };
        return this;
    }

    /// <summary>Adds a host to the last stage that is not a member after the plan.</summary>
    public RunnerBench With(ClusterMember leaving)
    {
        var stage = _stages[^1];
        _stages[^1] = stage with { Hosts = [.. stage.Hosts, new StageHost(leaving, stage.Hosts[0].Commands)] };
        return this;
    }

    /// <summary>Adds an earlier attempt.</summary>
    public Attempt Seed(string stage, int host, StepStatus status, int number = 1)
    {
        var attempt = new Attempt
        {
            DeploymentId = Samples.DeploymentId,
            Stage = stage,
            HostId = Samples.HostId(host),
            Number = number,
            Status = status,
            StartedAt = Samples.Now,
        };
        Store.Put(attempt);
        return attempt;
    }

    /// <summary>Adds an earlier failed attempt, and the operator's request to retry.</summary>
    public void SeedRetried(string stage, int host) =>
        Store.Requests.Add(DeploymentRequest.Retry(Seed(stage, host, StepStatus.Failed), "olga", Samples.Now));

    /// <summary>Runs the plan to its end in virtual time.</summary>
    public void Run() => RunUntil(CancellationToken.None);

    /// <summary>Runs the plan until it ends or the process is asked to stop.</summary>
    public void RunUntil(CancellationToken shutdown)
    {
        Store.Plans[Samples.DeploymentId] = new Plan("Test", _stages, Spec)
        {
            Format = Format,
            Start = Start,
            Milestones = Milestones,
        };
        var runner = new DeploymentRunner(
            Store,
            Store,
            Store,
            Clusters,
            Packages,
            Hosts,
            new FakeCredentialStore(Samples.CredentialId),
            Sessions,
            new StepCatalog(_steps),
            new PanelIdentity(Samples.PanelId, "panel-1"),
            Limits,
            Time,
            Samples.Keys,
            Backups.SampleBackup.Vault(),
            new FakeKubeconfigStore(),
            new FakePackagePieces(),
            new FakeImageStore(),
            new FakeHealthVerdicts()
        );
        Virtual.Run(Time, () => runner.RunAsync(Lease, Time.GetTimestamp(), shutdown));
    }
}
