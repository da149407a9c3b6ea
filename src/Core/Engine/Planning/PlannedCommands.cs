using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Runs short commands of the plan through the <see cref="IHostSession"/> of a host.</summary>
internal sealed class PlannedCommands(AttemptScope scope)
{
    /// <summary>
    /// Runs a planned command that changes nothing. The step evaluates its exit code and output, and the log does not contain them.
    /// </summary>
    /// <param name="key">Key of the command in the plan.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <param name="on">The member that runs the command. The default is the target.</param>
    /// <param name="input">Standard input.</param>
    public async Task<CommandResult> TryReadAsync(
        string key,
        CancellationToken cancellationToken,
        ClusterMember? on = null,
        ReadOnlyMemory<byte> input = default
    )
    {
        var command = scope.Find(key, CommandKind.Read);
        var session = await scope.SessionAsync(on ?? scope.Target, cancellationToken);
        return await session.RunAsync(
            new HostCommand(command.Sentence, command.Script, command.Timeout) { Input = input },
            cancellationToken
        );
    }

    /// <summary>Runs a planned command that changes nothing, and returns the first line of its output.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public async Task<string> ReadAsync(string key, CancellationToken cancellationToken, ClusterMember? on = null)
    {
        var result = await TryReadAsync(key, cancellationToken, on);
        scope.ThrowIfFailed(result, on ?? scope.Target, scope.Find(key, CommandKind.Read));
        return HostAnswer.Read((on ?? scope.Target).HostName, EngineMessages.CommandOutput, result.Output, answer =>
            answer.Split('\n', 2)[0].Trim()
        );
    }

    /// <summary>Runs a planned command that prints a file or a secret. Errors do not contain its output.</summary>
    /// <exception cref="CommandFailedException">The command failed, or printed more than the panel keeps.</exception>
    public async Task<CommandResult> FetchAsync(string key, CancellationToken cancellationToken, ClusterMember? on = null)
    {
        var (result, command, host) = (
            await TryReadAsync(key, cancellationToken, on),
            scope.Find(key, CommandKind.Read),
            on ?? scope.Target
        );
        scope.ThrowIfFailed(result with { Output = "" }, host, command);
        return result.IsCut
            ? throw new CommandFailedException(host.HostName, command.Sentence, result.ExitCode, EngineMessages.OutputTooLarge)
            : result;
    }

    /// <summary>Runs a planned change behind the fence and logs its output.</summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task<CommandResult> ChangeAsync(
        string key,
        CancellationToken cancellationToken,
        ClusterMember? on = null,
        ReadOnlyMemory<byte> input = default
    ) => ChangeAsync(key, scope.Run.Fence.Guard, on, input, logOutput: true, cancellationToken);

    /// <summary>
    /// Runs a planned change on a target that belongs to another panel or cluster, and marks the target as this cluster's.
    /// </summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    public Task TakeOverAsync(string key, CancellationToken cancellationToken) =>
        ChangeAsync(key, scope.Run.Fence.TakeOver, null, default, logOutput: true, cancellationToken);

    /// <summary>
    /// Runs a planned change that prints a secret. Returns the secret, and masks it in the log from now on. The output must match the
    /// secret's format: if a host printed only "e", the redactor would make the whole log unreadable.
    /// </summary>
    /// <exception cref="CommandFailedException">The command failed, or its output has another format.</exception>
    public async Task<string> SecretChangeAsync(string key, Regex form, CancellationToken cancellationToken, ClusterMember? on = null)
    {
        var secret = (await ChangeAsync(key, scope.Run.Fence.Guard, on, default, logOutput: false, cancellationToken)).Output.Trim();
        if (!form.IsMatch(secret))
        {
            throw new CommandFailedException(
                (on ?? scope.Target).HostName,
                scope.Find(key, CommandKind.Change).Sentence,
                0,
                EngineMessages.OutputMalformed
            );
        }

        scope.Run.Log.Redactor.Add(secret);
        return secret;
    }

    private async Task<CommandResult> ChangeAsync(
        string key,
        Func<string, string> fence,
        ClusterMember? on,
        ReadOnlyMemory<byte> input,
        bool logOutput,
        CancellationToken cancellationToken
    )
    {
        var command = scope.Find(key, CommandKind.Change);
        var member = on ?? scope.Target;
        await scope.BeginAsync(command, member, cancellationToken);
        var session = await scope.SessionAsync(member, cancellationToken);
        var notices = new WaitNotices(scope, EngineMessages.EndOfCommand(command));
        var running = session.RunAsync(
            new HostCommand(command.Sentence, fence(command.Script), command.Timeout)
            {
                Input = input,
                OnLine = logOutput ? notices.See : null,
            },
            cancellationToken
        );
        await notices.DuringAsync(running, cancellationToken);
        var result = await running;
        await scope.LogAsync(member, LineSource.Output, logOutput ? result.Output : "", cancellationToken);
        await scope.LogAsync(member, LineSource.Error, result.Error, cancellationToken);
        await scope.ThrowIfFailedAsync(logOutput ? result : result with { Output = "" }, member, command, cancellationToken);
        return result;
    }
}
