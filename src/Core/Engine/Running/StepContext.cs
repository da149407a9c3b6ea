using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Everything that a running step may use. Steps refer to commands by their keys in the plan and cannot run any other. The plan that users
/// see is therefore the plan that runs.
/// </summary>
public sealed class StepContext
{
    private readonly AttemptScope _scope;
    private readonly PlannedCommands _commands;
    private readonly BackgroundCommands _background;
    private readonly Polling _polling;

    internal StepContext(AttemptScope scope)
    {
        _scope = scope;
        _commands = new PlannedCommands(scope);
        _background = new BackgroundCommands(scope);
        _polling = new Polling(scope);
        Kubeconfig = new ClusterKubeconfig(scope.Run.Clusters, scope.Run.Lease.ClusterId);
        Snapshot = new TargetSnapshot(scope.Run.Clusters, scope.Run.Lease.ClusterId, Target.HostId);
    }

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

    /// <summary>The host that the step changes.</summary>
    public ClusterMember Target => _scope.Target;

    /// <summary>The clock for deadlines.</summary>
    public TimeProvider Time => _scope.Run.Time;

    /// <summary>New keys for certificates.</summary>
    public RsaKeys Keys => _scope.Run.Keys;

    /// <summary>The cluster's admin kubeconfig.</summary>
    public ClusterKubeconfig Kubeconfig { get; }

    /// <summary>The panel's record of the target's original state.</summary>
    public TargetSnapshot Snapshot { get; }

    /// <summary>Name of the user who requested to take over the target from another panel or cluster, or null.</summary>
    public string? TakenOverBy => _scope.Run.Requests.TakenOverBy(Target.HostId);

    /// <summary>True if a host's mark is this cluster's. A mark contains panel and cluster, and possibly the last writer.</summary>
    public bool IsOurs(string mark) => _scope.Run.Fence.IsOurs(mark);

    /// <summary>The target's commands in the plan, in order.</summary>
    public IReadOnlyList<PlannedCommand> Commands => _scope.Commands;

    /// <summary>Whether the plan has this command, which depends on the panel that computed it.</summary>
    public bool HasCommand(string key) => Commands.Any(c => c.Key == key);

    /// <summary>The arguments of the step.</summary>
    public T Arguments<T>()
        where T : class => _scope.Stage.Arguments!.Value.Deserialize<T>(JsonSerializerOptions.Web)!;

    /// <summary>True for a host that the plan adds to the cluster. While it replaces itself, it also leaves.</summary>
    public bool IsJoining(ClusterMember member) => _scope.Run.Joining.Contains(member.HostId);

    /// <summary>True if the exception is the failure of this planned command.</summary>
    public bool IsOf(string key, CommandFailedException failure) => _scope.Commands.Any(c => c.Key == key && c.Sentence == failure.Summary);

    /// <summary>The time limit of a planned command.</summary>
    public TimeSpan TimeLimit(string key) => _scope.Commands.Single(c => c.Key == key).Timeout;

    /// <summary>Writes a message of the panel to the log.</summary>
    public ValueTask SayAsync(Message text, CancellationToken cancellationToken) => _scope.SayAsync(text, cancellationToken);

    /// <inheritdoc cref="PlannedCommands.TryReadAsync"/>
    public Task<CommandResult> TryReadAsync(
        string key,
        CancellationToken cancellationToken,
        ClusterMember? on = null,
        ReadOnlyMemory<byte> input = default
    ) => _commands.TryReadAsync(key, cancellationToken, on, input);

    /// <inheritdoc cref="PlannedCommands.ReadAsync"/>
    public Task<string> ReadAsync(string key, CancellationToken cancellationToken, ClusterMember? on = null) =>
        _commands.ReadAsync(key, cancellationToken, on);

    /// <inheritdoc cref="PlannedCommands.FetchAsync"/>
    public Task<CommandResult> FetchAsync(string key, CancellationToken cancellationToken, ClusterMember? on = null) =>
        _commands.FetchAsync(key, cancellationToken, on);

    /// <summary>Runs a planned change behind the fence and logs its output.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task<CommandResult> ChangeAsync(
        string key,
        CancellationToken cancellationToken,
        ClusterMember? on = null,
        ReadOnlyMemory<byte> input = default
    ) => _commands.ChangeAsync(key, cancellationToken, on, input);

    /// <inheritdoc cref="PlannedCommands.SecretChangeAsync"/>
    public Task<string> SecretChangeAsync(string key, Regex form, CancellationToken cancellationToken, ClusterMember? on = null) =>
        _commands.SecretChangeAsync(key, form, cancellationToken, on);

    /// <inheritdoc cref="PlannedCommands.TakeOverAsync"/>
    public Task TakeOverAsync(string key, CancellationToken cancellationToken) => _commands.TakeOverAsync(key, cancellationToken);

    /// <inheritdoc cref="BackgroundCommands.RunAsync"/>
    public Task RunInBackgroundAsync(string key, CancellationToken cancellationToken, ReadOnlyMemory<byte> input = default) =>
        _background.RunAsync(key, cancellationToken, input);

    /// <summary>Deletes the result of a background command, so that this attempt can run it again after its effects were undone.</summary>
    public Task ForgetBackgroundAsync(string key, CancellationToken cancellationToken) => _background.ForgetAsync(key, cancellationToken);

    /// <summary>Runs a planned change, in the background if the plan says so. Only the target runs commands in the background.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task ApplyAsync(string key, CancellationToken cancellationToken, ClusterMember? on = null) =>
        _scope.Commands.Any(c => c.Key == key && c.Kind == CommandKind.Background)
            ? RunInBackgroundAsync(key, cancellationToken)
            : ChangeAsync(key, cancellationToken, on);

    /// <inheritdoc cref="PlannedUpload.RunAsync"/>
    public Task UploadAsync(string key, string localPath, string remotePath, string sha256, CancellationToken cancellationToken) =>
        new PlannedUpload(_scope).RunAsync(key, localPath, remotePath, sha256, cancellationToken);

    /// <summary>Forwards a local port to an address that the member can reach.</summary>
    public async Task<IPortForward> ForwardAsync(ClusterMember from, string address, int port, CancellationToken cancellationToken) =>
        await (await _scope.SessionAsync(from, cancellationToken)).ForwardAsync(address, port, cancellationToken);

    /// <summary>
    /// Repeats a planned command that changes nothing until it succeeds. The last line of its output is the reason for waiting.
    /// </summary>
    /// <exception cref="CommandFailedException">The time limit was exceeded.</exception>
    public Task UntilAsync(Wait wait, string key, CancellationToken cancellationToken, ClusterMember? on = null) =>
        UntilAsync(
            wait,
            async token => await TryReadAsync(key, token, on) is { Succeeded: false } result ? result.LastLine : null,
            cancellationToken
        );

    /// <inheritdoc cref="Polling.UntilAsync"/>
    public Task UntilAsync(Wait wait, Func<CancellationToken, Task<Message?>> check, CancellationToken cancellationToken) =>
        _polling.UntilAsync(wait, check, cancellationToken);
}
