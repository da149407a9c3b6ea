using System.Globalization;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Compatibility;
using ClusterPanel.Core.Tests.Engine;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>
/// One step of the sample plan on one host, with hosts that respond according to the commands' keys. A script that differs from the planned
/// one, or a change without the fence, gets no response: the plan shown is the plan run.
/// </summary>
internal sealed class StepBench
{
    private Stage _stage;
    private StageHost _work;
    private int _format = Plan.CurrentFormat;
    private readonly PlanInput _input;
    private readonly Dictionary<string, Queue<CommandResult>> _answers = [];
    private readonly HashSet<string> _there = [];
    private readonly Dictionary<string, double> _seconds = [];

    public StepBench(string step, string host, string version = Samples.OldVersion, int masters = 3)
    {
        _input = Samples.Input(version, masters);
        _stage = Samples.Stages(version, masters).First(s => s.Step == step && s.Hosts.Any(h => h.Member.HostName == host));
        _work = _stage.Hosts.Single(h => h.Member.HostName == host);
        Store = new FakeDeploymentStore(Time);
        Sessions.Respond = (h, command, _) => Task.FromResult(Answer(h.Name, command));
    }

    /// <summary>The same, but another member with that address has the host's node name.</summary>
    public StepBench(string step, string host, string twin, NodeRole role)
        : this(step, host, spec => WithMember(spec, new ClusterMember(Samples.HostId(9), "twin", host, twin, role, null, ""))) { }

    /// <summary>The same in another cluster.</summary>
    public StepBench(string step, string host, Func<ClusterSpec, ClusterSpec> change)
        : this(step, host)
    {
        _input = new PlanInput(Samples.ClusterId, change(_input.Spec), _input.Package);
        var member = _input.Spec.Members.FirstOrDefault(m => m.HostId == _work.Member.HostId) ?? _work.Member;
        _work = new StageHost(member, AllSteps.Catalog.Find(step).Commands(_input, member));
    }

    public SteppingTime Time { get; } = new();

    public FakeDeploymentStore Store { get; }

    public FakeClusterStore Clusters { get; } = new();

    public Core.Backups.BackupVault Vault { get; } = Backups.SampleBackup.Vault();

    public FakeKubeconfigStore Kubeconfigs { get; } = new();

    public FakePackagePieces Pieces { get; } = new();

    public FakeImageStore Images { get; } = new();

    public FakeHealthVerdicts Verdicts { get; } = new();

    public FakeSessions Sessions { get; } = new();

    /// <summary>The hosts that the plan adds to the cluster.</summary>
    public HashSet<Guid> Joining { get; } = [];

    public List<string> Accepted { get; } = [];

    /// <summary>The attempts of earlier stages.</summary>
    public List<Attempt> Earlier { get; } = [];

    /// <summary>What was done, as <c>host key</c>; background commands when they start, or as <c>host forget key</c>.</summary>
    public List<string> Did { get; } = [];

    /// <summary>The standard input of the changes in <see cref="Did"/>.</summary>
    public Dictionary<string, string> Inputs { get; } = [];

    public IEnumerable<string> Changes =>
        Did.Where(d => !_work.Commands.Any(c => c.Kind == CommandKind.Read && d.EndsWith(" " + c.Key, StringComparison.Ordinal)));

    public double Seconds => (Time.GetUtcNow() - Samples.Now).TotalSeconds;

    /// <summary>Sets other arguments of the step.</summary>
    public StepBench With<T>(IStep<T> step, T arguments)
        where T : class
    {
        _stage = new PlanBuilder(_input).Run(step, arguments).On(_work.Member).Build()!;
        _work = _stage.Hosts[0];
        return this;
    }

    /// <summary>Turns it into a stage that an earlier version stored: without arguments, and with other commands.</summary>
    public StepBench StoredEarlier(Func<PlannedCommand, PlannedCommand?>? change = null, int format = 0)
    {
        _stage = _stage with { Arguments = null };
        _format = format;
        _work = _work with { Commands = [.. _work.Commands.Select(c => change is null ? c : change(c)).OfType<PlannedCommand>()] };
        return this;
    }

    /// <summary>Sets the output of a command: one text after the other, then always the last.</summary>
    public StepBench On(string host, string key, params string[] outputs) => On(host, key, [.. outputs.Select(FakeSessions.Ok)]);

    /// <summary>Sets the result of a command.</summary>
    public StepBench On(string host, string key, params CommandResult[] results)
    {
        _answers[$"{host} {key}"] = new Queue<CommandResult>(results);
        return this;
    }

    /// <summary>The same with a stored plan of a version without this command.</summary>
    public StepBench Without(string key)
    {
        _format = 0;
        _work = _work with { Commands = [.. _work.Commands.Where(c => c.Key != key)] };
        return this;
    }

    /// <summary>The same with a stored plan of a version in which this step did the work of another one, too.</summary>
    public StepBench Including(string step)
    {
        var commands = AllSteps.Catalog.Find(step).Commands(_input, _work.Member);
        _format = 0;
        _work = _work with { Commands = [.. _work.Commands.UnionBy(commands, c => c.Key)] };
        return this;
    }

    /// <summary>
    /// Sets how long a command takes. A step repeats a slow one less often, so a test of a time limit ends earlier with it.
    /// </summary>
    public StepBench Takes(string host, string key, double seconds)
    {
        _seconds[$"{host} {key}"] = seconds;
        return this;
    }

    /// <summary>Runs the step.</summary>
    public void Run() => Call((step, context) => step.RunAsync(context));

    /// <summary>Runs the step, which must fail with a command.</summary>
    public CommandFailedException RunFails() => Assert.Throws<CommandFailedException>(Run);

    /// <summary>Runs what the step does after a user has stopped it.</summary>
    public void AfterStop() => Call((step, context) => step.AfterStopAsync(context));

    private void Call(Func<IStep, StepContext, Task> method) => Virtual.Run(Time, async () =>
        {
            var plan = new Plan("", [_stage with { Hosts = [_work] }], _input.Spec) { Format = _format };
            _stage = EarlierPlans.Catalog.Runnable(plan).Stages[0];
            _work = _stage.Hosts[0];
            await using var log = await DeploymentLog.OpenAsync(Store, RunnerBench.Lease, Time, CancellationToken.None);
            await using var pool = new SessionPool(
                new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)),
                Sessions,
                new FakeCredentialStore(Samples.CredentialId),
                log.Redactor
            );
            using var requests = new RunRequests(Store, Samples.DeploymentId);
            await requests.ReadAsync(CancellationToken.None);
            var run = new DeploymentRun
            {
                Lease = RunnerBench.Lease,
                Input = _input,
                Joining = Joining,
                Accepted = Accepted,
                Fence = Samples.Fence,
                Leases = Store,
                Clusters = Clusters,
                Backups = Vault,
                Hosts = new FakeHostStore(),
                Kubeconfigs = Kubeconfigs,
                Pieces = Pieces,
                Images = Images,
                Verdicts = Verdicts,
                Log = log,
                Sessions = pool,
                Requests = requests,
                LogLimits = LogLimits.Default,
                Time = Time,
                Keys = Samples.Keys,
            };
            Earlier.ForEach(run.Add);
            var attempt = new Attempt
            {
                DeploymentId = Samples.DeploymentId,
                Stage = _stage.Key,
                HostId = _work.Member.HostId,
                Number = 1,
                StartedAt = Samples.Now,
            };
            var context = new StepContext(new AttemptScope(run, _stage, _work, attempt), CancellationToken.None);
            await method(EarlierPlans.Catalog.Find(_stage.Step), context);
        });

    private static ClusterSpec WithMember(ClusterSpec spec, ClusterMember member) => spec with { Members = [.. spec.Members, member] };

    private CommandResult Answer(string host, HostCommand command)
    {
        if (_work.Commands.FirstOrDefault(c => Placeholder.Is(c) && c.Sentence == command.Summary) is { } placeholder)
        {
            return Placeholder.Run(placeholder);
        }

        foreach (var planned in _work.Commands)
        {
            var unit = BackgroundUnit.For(Samples.DeploymentId, _stage.Key, _work.Member.HostName, 1, planned.Key);
            if (planned.Kind == CommandKind.Read && command.Script == planned.Script)
            {
                var answer = Note(host, planned.Key);
                command.Output?.Write(answer.RawOutput.Span);
                return answer;
            }

            // A part of a transfer.
            if (planned.Kind == CommandKind.Change && !command.Input.IsEmpty && command.Script == Samples.Fence.Check(planned.Script))
            {
                return Note(host, planned.Key);
            }

            if (
                planned.Kind == CommandKind.Change
                && (command.Script == Samples.Fence.Guard(planned.Script) || command.Script == Samples.Fence.TakeOver(planned.Script))
            )
            {
                Inputs[planned.Key] = Encoding.UTF8.GetString(command.Input.Span);
                return Note(host, planned.Key);
            }

            if (
                planned.Kind == CommandKind.Background
                && command.Script == Samples.Fence.Guard(unit.Start(Samples.Fence.Guard(planned.Script)))
            )
            {
                if (_there.Add(unit.Name))
                {
                    Inputs[planned.Key] = Encoding.UTF8.GetString(command.Input.Span);
                    Did.Add($"{host} {planned.Key}");
                }

                return FakeSessions.Ok("");
            }

            if (planned.Kind == CommandKind.Background && command.Summary == $"Follow {unit.Name}")
            {
                var result = Next($"{host} {planned.Key}") ?? FakeSessions.Ok("");
                return FakeSessions.Ok(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"ended {Encoding.UTF8.GetByteCount(result.Output)} {Encoding.UTF8.GetByteCount(result.Error)} "
                            + $"{result.ExitCode}\n{result.Output}{result.Error}"
                    )
                );
            }

            if (planned.Kind == CommandKind.Background && command.Script == Samples.Fence.Guard(unit.Forget()))
            {
                _there.Remove(unit.Name);
                Did.Add($"{host} forget {planned.Key}");
                return FakeSessions.Ok("");
            }
        }

        throw new InvalidOperationException($"\"{command.Summary}\" on {host} is not the planned text.");
    }

    private CommandResult Note(string host, string key)
    {
        Did.Add($"{host} {key}");
        Time.Advance(TimeSpan.FromSeconds(_seconds.GetValueOrDefault($"{host} {key}")));
        return Next($"{host} {key}")
            ?? (
                _work.Commands.Single(c => c.Key == key).Kind == CommandKind.Read
                    ? throw new InvalidOperationException($"The test does not say what \"{key}\" prints on {host}.")
                    : FakeSessions.Ok("")
            );
    }

    private CommandResult? Next(string which) =>
        !_answers.TryGetValue(which, out var queue) ? null
        : queue.Count > 1 ? queue.Dequeue()
        : queue.Peek();
}
