using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Everything that a running step may use. It runs only commands of the stored plan, so the plan that users see is the plan that runs.
/// A command runs in the target's <see cref="IHostSession"/> unless <c>on</c> names another member. All calls end with the attempt.
/// </summary>
public sealed class StepContext
{
    private readonly AttemptScope _scope;

    internal StepContext(AttemptScope scope, CancellationToken stopped) => (_scope, Stopped) = (scope, stopped);

    /// <summary>Canceled when the attempt must end, for calls that do not go through this class.</summary>
    public CancellationToken Stopped { get; }

    /// <summary>
    /// ID of the deployment. With it, a host recognizes what this deployment has already done there, and not an earlier one.
    /// </summary>
    public Guid DeploymentId => _scope.Run.Lease.DeploymentId;

    /// <summary>The input from which the step was computed.</summary>
    public PlanInput Input => _scope.Run.InputOf(_scope.Stage);

    /// <summary>The state of the cluster after the plan, or after this part of it (<see cref="Milestone"/>).</summary>
    public ClusterSpec Spec => Input.Spec;

    /// <summary>The members of the cluster after the plan, without hosts that a user has skipped.</summary>
    public IEnumerable<ClusterMember> Members => Spec.Members.Where(m => _scope.Run.Requests.SkippedBy(m.HostId) is null);

    /// <summary>The masters that can work for the target. For one that joins, they include the master that it replaces.</summary>
    public IEnumerable<ClusterMember> Masters => Spec.ControlPlane.Concat(IsJoining(Target) ? _scope.Run.LeavingAfterJoin : []);

    /// <summary>The host that the step changes.</summary>
    public ClusterMember Target => _scope.Target;

    /// <summary>Names of the risks that the user has accepted with the plan.</summary>
    public IReadOnlyList<string> Accepted => _scope.Run.Accepted;

    /// <summary>The clock for deadlines.</summary>
    public TimeProvider Time => _scope.Run.Time;

    /// <summary>New keys for certificates.</summary>
    public RsaKeys Keys => _scope.Run.Keys;

    /// <summary>When the deployment was requested. It is the same for all its attempts.</summary>
    public DateTimeOffset RequestedAt => _scope.Run.RequestedAt;

    /// <summary>The panel's backups.</summary>
    public BackupVault Backups => _scope.Run.Backups;

    /// <summary>The pieces of the panel's packages.</summary>
    public IPackagePieces Pieces => _scope.Run.Pieces;

    /// <summary>The images that owners have uploaded.</summary>
    public IImageStore Images => _scope.Run.Images;

    internal StreamTransfer Transfer => new(_scope, Stopped);

    /// <summary>The cluster's admin kubeconfig.</summary>
    public ClusterKubeconfig Kubeconfig => new(_scope.Run.Clusters, _scope.Run.Lease.ClusterId, Stopped);

    /// <summary>The panel's record of the target's original state.</summary>
    public TargetSnapshot Snapshot => new(_scope.Run.Clusters, _scope.Run.Lease.ClusterId, Target.HostId, Stopped);

    /// <summary>Name of the user who requested to take over the target from another panel or cluster, or null.</summary>
    public string? TakenOverBy => _scope.Run.Requests.TakenOverBy(Target.HostId);

    /// <summary>True if a host's mark is this cluster's. A mark contains panel and cluster, and possibly the last writer.</summary>
    public bool IsOurs(string mark) => _scope.Run.Fence.IsOurs(mark);

    /// <summary>The target's commands in the plan, in order.</summary>
    public IReadOnlyList<PlannedCommand> Commands => _scope.Commands;

    /// <summary>Whether the plan has this command, which depends on the panel that computed it.</summary>
    public bool HasCommand(StepCommand command) => Commands.Any(c => c.Key == command.Key);

    /// <summary>The arguments of the step.</summary>
    public T Arguments<T>()
        where T : class => _scope.Stage.Arguments!.Value.Deserialize<T>(JsonSerializerOptions.Web)!;

    /// <summary>True for a host that the plan adds to the cluster. While it replaces itself, it also leaves.</summary>
    public bool IsJoining(ClusterMember member) => _scope.Run.Joining.Contains(member.HostId);

    /// <summary>True for a host that the plan adds to the cluster, until its join has succeeded.</summary>
    public bool HasYetToJoin(ClusterMember member) =>
        _scope.Run.Stages.Any(s => s.Effect == StageEffect.MakesNode && s.Includes(member) && !_scope.Run.HasSucceeded(s, member));

    /// <summary>
    /// The failures of the optional stages that this one judges (<see cref="Stage.JudgesFrom"/>), in the order of the plan.
    /// </summary>
    public IReadOnlyList<(ClusterMember Host, Message Why)> Failures =>
        [
            .. from stage in _scope.Run.Stages.SkipWhile(s => _scope.Stage.JudgesFrom is { } first && s.Key != first)
            where stage.Optional
            from host in stage.Hosts
            let failure = _scope.Run.LastAttempt(stage.Key, host.Member.HostId)?.Failure
            where failure is not null
            select (host.Member, failure.Message),
        ];

    /// <inheritdoc cref="IHealthVerdicts.ReadAsync"/>
    public Task<IReadOnlyList<RemainingFinding>> ReadFindingsAsync(IReadOnlyList<ClusterMember> nodes) =>
        _scope.Run.Verdicts.ReadAsync(_scope.Run.Lease.ClusterId, Spec, nodes, Stopped);

    /// <summary>All hosts of the inventory.</summary>
    public Task<IReadOnlyList<Host>> ListHostsAsync() => _scope.Run.Hosts.ListAsync(Stopped);

    /// <summary>The timeout of a command in the plan.</summary>
    public TimeSpan TimeLimit(StepCommand command) => _scope.Find(command).Timeout;

    /// <summary>The content of a secret of the settings. From now on, the log masks it, or the keys in it if it is a document.</summary>
    public async Task<byte[]> OpenAsync(ClusterSecret secret)
    {
        var content = await new SettingSecrets(_scope.Run.Clusters).OpenAsync(_scope.Run.Lease.ClusterId, secret, Stopped);
        _scope.Run.Log.Redactor.AddContent(Encoding.UTF8.GetString(content));
        return content;
    }

    /// <summary>The cluster's personal kubeconfigs that are valid now.</summary>
    public async Task<IReadOnlyList<Pki.PersonalKubeconfig>> ListKubeconfigsAsync() =>
        [.. (await _scope.Run.Kubeconfigs.ListAsync(_scope.Run.Lease.ClusterId, Stopped)).Where(k => k.IsValid(Time.GetUtcNow()))];

    /// <summary>Writes a message of the panel to the log.</summary>
    public ValueTask SayAsync(Message text) => _scope.SayAsync(text, Stopped);

    /// <summary>Sets what the deployment's result says about this attempt if it succeeds.</summary>
    public void Remark(Message? text) => _scope.Remark = text;

    /// <summary>The remark with which an earlier stage of this key has succeeded on the target, or null.</summary>
    public Message? RemarkOf(string stage) => _scope.Run.LastAttempt(stage, Target.HostId)?.Activity;

    /// <summary>The hosts on which the plan runs a step, also those that leave the cluster.</summary>
    public IEnumerable<ClusterMember> HostsOf(string step) =>
        _scope.Run.Stages.Where(s => s.Step == step).SelectMany(s => s.Hosts).Select(h => h.Member);

    /// <summary>A failure on the target that the step has found itself: what is wrong, and why.</summary>
    public CommandFailedException Failure(Message what, Message why, FailureKind kind = FailureKind.Permanent) =>
        new(Target.HostName, what, 1, why, kind);

    /// <summary>Runs a command whose exit code and output the step evaluates. The log does not contain them.</summary>
    public Task<CommandResult> TryReadAsync(ReadCommand command, ClusterMember? on = null, ReadOnlyMemory<byte> input = default) =>
        SendAsync(_scope.Find(command), on ?? Target, input);

    /// <summary>Runs a command and parses the first line of its output.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public async Task<T> ReadAsync<T>(ReadCommand<T> command, ClusterMember? on = null, ReadOnlyMemory<byte> input = default)
    {
        var (planned, host) = (_scope.Find(command), on ?? Target);
        var result = await SendAsync(planned, host, input);
        _scope.ThrowIfFailed(result, host, planned);
        return HostAnswer.Read(host.HostName, EngineMessages.CommandOutput, result.Output, o => command.Parse(o.Split('\n', 2)[0].Trim()));
    }

    /// <summary>Why the condition of a check does not hold, or null if it does.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task<string?> WhyNotAsync(CheckCommand check, ClusterMember? on = null) => ReadAsync(check, on);

    /// <summary>True if the condition of a check holds.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public async Task<bool> HoldsAsync(CheckCommand check, ClusterMember? on = null) => await ReadAsync(check, on) is null;

    /// <summary>Runs a command that prints a file or a secret. Errors do not contain its output.</summary>
    /// <exception cref="CommandFailedException">The command failed, or printed more than the panel keeps.</exception>
    public async Task<CommandResult> FetchAsync(ReadCommand command, ClusterMember? on = null, ReadOnlyMemory<byte> input = default)
    {
        var (planned, host) = (_scope.Find(command), on ?? Target);
        var result = await SendAsync(planned, host, input);
        _scope.ThrowIfFailed(result with { Output = "" }, host, planned);
        return result.IsCut
            ? throw new CommandFailedException(host.HostName, planned.Sentence, result.ExitCode, EngineMessages.OutputTooLarge)
            : result;
    }

    /// <summary>Runs a change behind the fence and logs its output.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task ChangeAsync(ChangeCommand command, ClusterMember? on = null, ReadOnlyMemory<byte> input = default) =>
        SendFencedAsync(_scope.Find(command), _scope.Run.Fence.Guard, on ?? Target, input, logOutput: true);

    /// <summary>Runs a change on a target that belongs to another panel or cluster, and marks the target as this cluster's.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task TakeOverAsync(ChangeCommand command) =>
        SendFencedAsync(_scope.Find(command), _scope.Run.Fence.TakeOver, Target, default, logOutput: true);

    /// <summary>
    /// Runs a change that prints a secret. Returns the secret, and masks it in the log from now on. The output must match the secret's
    /// format: if a host printed only "e", the redactor would make the whole log unreadable.
    /// </summary>
    /// <exception cref="CommandFailedException">The command failed, or its output has another format.</exception>
    public async Task<string> SecretChangeAsync(ChangeCommand command, Regex form, ClusterMember on)
    {
        var planned = _scope.Find(command);
        var secret = (await SendFencedAsync(planned, _scope.Run.Fence.Guard, on, default, logOutput: false)).Output.Trim();
        if (!form.IsMatch(secret))
        {
            throw new CommandFailedException(on.HostName, planned.Sentence, 0, EngineMessages.OutputMalformed);
        }

        _scope.Run.Log.Redactor.Add(secret);
        return secret;
    }

    /// <inheritdoc cref="BackgroundCommands.RunAsync"/>
    public Task RunInBackgroundAsync(BackgroundCommand command, ReadOnlyMemory<byte> input = default) =>
        new BackgroundCommands(_scope).RunAsync(_scope.Find(command), input, Stopped);

    /// <summary>Deletes the result of a background command, so that this attempt can run it again after its effects were undone.</summary>
    public Task ForgetBackgroundAsync(BackgroundCommand command) =>
        new BackgroundCommands(_scope).ForgetAsync(_scope.UnitOf(command.Key), Stopped);

    /// <inheritdoc cref="PlannedUpload.RunAsync"/>
    public Task UploadAsync(UploadCommand command, IReadOnlyList<UploadFile> files, Message fasterWays) =>
        new PlannedUpload(_scope).RunAsync(_scope.Find(command), files, fasterWays, Stopped);

    /// <summary>Forwards a local port to an address that the member can reach.</summary>
    public async Task<IPortForward> ForwardAsync(ClusterMember from, string address, int port) =>
        await (await _scope.SessionAsync(from, Stopped)).ForwardAsync(address, port, Stopped);

    /// <summary>Repeats a command until it succeeds. The last line of its output is the reason for waiting.</summary>
    /// <exception cref="CommandFailedException">The time limit was exceeded.</exception>
    public Task UntilAsync(Wait wait, ReadCommand command, ClusterMember? on = null) =>
        UntilAsync(wait, async () => await TryReadAsync(command, on) is { Succeeded: false } result ? result.LastLine : null);

    /// <inheritdoc cref="Polling.UntilAsync"/>
    public Task UntilAsync(Wait wait, Func<Task<Message?>> check) => new Polling(_scope).UntilAsync(wait, check, Stopped);

    private async Task<CommandResult> SendAsync(PlannedCommand command, ClusterMember host, ReadOnlyMemory<byte> input)
    {
        var session = await _scope.SessionAsync(host, Stopped);
        return await session.RunAsync(new HostCommand(command.Sentence, command.Script, command.Timeout) { Input = input }, Stopped);
    }

    private async Task<CommandResult> SendFencedAsync(
        PlannedCommand command,
        Func<string, string> fence,
        ClusterMember host,
        ReadOnlyMemory<byte> input,
        bool logOutput
    )
    {
        await _scope.BeginAsync(command, host, Stopped);
        var session = await _scope.SessionAsync(host, Stopped);
        var notices = new WaitNotices(_scope, EngineMessages.EndOfCommand(command));
        var fenced = new HostCommand(command.Sentence, fence(command.Script), command.Timeout);
        var running = session.RunAsync(fenced with { Input = input, OnLine = logOutput ? notices.See : null }, Stopped);
        await notices.DuringAsync(running, Stopped);
        var result = await running;
        await _scope.LogAsync(host, LineSource.Output, logOutput ? result.Output : "", Stopped);
        await _scope.LogAsync(host, LineSource.Error, result.Error, Stopped);
        await _scope.ThrowIfFailedAsync(logOutput ? result : result with { Output = "" }, host, command, Stopped);
        return result;
    }
}
