using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Runs scripts as root on a host.</summary>
internal sealed class RootCommand(SshLink link, TimeProvider time)
{
    private const int MaxTries = 4;

    /// <summary>Connects if necessary, and verifies that the user can become root, unless a command has shown it.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        using (var lease = await link.LendAsync(cancellationToken))
        {
            if (lease.Connection.Root != RootAccess.Unknown)
            {
                return;
            }
        }

        await RunAsync(new HostCommand(SshMessages.CheckRootAccess, ":", link.Settings.DialTimeout), null, cancellationToken);
    }

    /// <summary>Runs a command. If given, <paramref name="writeInput"/> replaces <see cref="HostCommand.Input"/>.</summary>
    public async Task<CommandResult> RunAsync(HostCommand command, Action<Stream>? writeInput, CancellationToken cancellationToken)
    {
        var tries = 0;
        while (true)
        {
            using var lease = await LendAsync(command, cancellationToken);
            try
            {
                return await TryAsync(lease.Connection, command, writeInput, cancellationToken);
            }
            catch (Exception e) when (e is HostTimeoutException or HostAuthenticationException)
            {
                // What changes for a user on the host, such as the groups, often counts only from the next login on.
                lease.Connection.Retire();
                throw;
            }
            catch (ChannelRefusedException e)
            {
                // Nothing was started, so a retry on another connection repeats nothing.
                if (e.IsLimit && link.Learn(lease.Connection))
                {
                    continue;
                }

                // The only command of its connection may be refused while the session of the one before it ends.
                if (!e.IsLimit || tries > 0)
                {
                    lease.Connection.Retire();
                }

                if (++tries == MaxTries)
                {
                    throw new HostUnreachableException(
                        link.Login.HostName,
                        e.IsLimit
                            ? SshMessages.NoSessionAllowed(link.Login.HostName, link.Login.User)
                            : SshMessages.CommandNotStarted(link.Login.HostName, command.Summary),
                        e,
                        responded: true
                    );
                }
            }
        }
    }

    private async Task<SshLease> LendAsync(HostCommand command, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(command.Timeout, time);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await link.LendForCommandAsync(command.Timeout, patience.Token, cancellationToken);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HostTimeoutException(
                link.Login.HostName,
                SshMessages.CommandNotStartedInTime(command.Summary, link.Login.HostName, Span(command.Timeout)),
                e
            );
        }
    }

    private async Task<CommandResult> TryAsync(
        SshConnection connection,
        HostCommand command,
        Action<Stream>? writeInput,
        CancellationToken cancellationToken
    )
    {
        var login = link.Login;
        var hasPassword = !string.IsNullOrEmpty(login.Secrets.SudoPassword);
        var hasInput = writeInput is not null || !command.Input.IsEmpty;
        var access = connection.Root;
        var preamble = RootShell.Preamble(access, login.Secrets.SudoPassword, command.Script);
        var output = new BoundedOutput();
        var error = new BoundedOutput();
        var lines = new Lock();
        var reporting = true;
        var outputLines = new LineSplitter(text => Report(LineSource.Output, text));
        var errorLines = new LineSplitter(text => Report(LineSource.Error, text));
        var start = new OutputStart(RootShell.Started, command.Output is { } own ? own.Write : bytes => Store(output, outputLines, bytes));
        DateTimeOffset? startedAt = null;

        // The first command may meet a login shell that never runs it. The time limit of the command can be hours.
        using var timeout = new CancellationTokenSource(access == RootAccess.Unknown ? link.Settings.DialTimeout : command.Timeout, time);
        using var gate = new InputGate(login, Receive);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        ChannelEnd end;
        try
        {
            end = await connection.Commands.ExecuteAsync(
                command.Summary,
                gate.Announce(RootShell.CommandLine(access, hasPassword, hasInput, preamble.Length), hasInput),
                stream =>
                {
                    gate.Pass(stream);
                    stream.Write(preamble);
                    if (writeInput is null)
                    {
                        WriteInPieces(stream, command.Input.Span);
                    }
                    else
                    {
                        writeInput(stream);
                    }
                },
                gate.Add,
                bytes => Store(error, errorLines, bytes),
                cancellation.Token
            );
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            StopReporting();
            throw new HostTimeoutException(
                login.HostName,
                access == RootAccess.Unknown && startedAt is null
                    ? NoFirstCommand(gate.IsOpen)
                    : SshMessages.CommandTimedOut(command.Summary, login.HostName, Span(command.Timeout)),
                e
            );
        }
        catch
        {
            StopReporting();
            throw;
        }

        outputLines.End();
        errorLines.End();
        var errorText = Encoding.UTF8.GetString(error.ToArray());
        if (end.ExitCode is not { } code)
        {
            throw SshFailures.Lost(login.HostName, command.Summary);
        }

        if (!gate.IsOpen)
        {
            throw end.Signal is null
                ? SudoRefusals.OtherProgram(login, errorText.Length > 0 ? errorText : gate.Noise)
                : SshFailures.Lost(login.HostName, command.Summary);
        }

        if (!start.Seen)
        {
            // The reader did not get the whole script, or sudo or the login shell stopped before it. Nothing ran.
            throw code == RootShell.Incomplete
                ? SshFailures.Lost(login.HostName, command.Summary)
                : SudoRefusals.Explain(login, errorText.Length > 0 ? errorText : start.Noise);
        }

        var raw = output.ToArray();
        return new CommandResult(code, Encoding.UTF8.GetString(raw), errorText)
        {
            RawOutput = raw,
            IsCut = output.IsCut,
            Redactor = login.Redactor,
            StartedAt = startedAt,
        };

        void Receive(ReadOnlySpan<byte> bytes)
        {
            var now = time.GetUtcNow();
            start.Add(bytes);
            if (startedAt is null && start.Seen)
            {
                startedAt = now;
                if (access == RootAccess.Unknown)
                {
                    Began();
                }
            }
        }

        void Began()
        {
            connection.Root =
                start.Noise.Contains(RootShell.IsRoot, StringComparison.Ordinal) ? RootAccess.Login
                : hasPassword ? RootAccess.SudoWithPassword
                : RootAccess.Sudo;
            lock (lines)
            {
                if (reporting)
                {
                    timeout.CancelAfter(command.Timeout);
                }
            }
        }

        void Store(BoundedOutput buffer, LineSplitter splitter, ReadOnlySpan<byte> bytes)
        {
            buffer.Add(bytes);
            if (command.OnLine is not null)
            {
                splitter.Add(bytes);
            }
        }

        void Report(LineSource source, string text)
        {
            lock (lines)
            {
                if (reporting)
                {
                    command.OnLine!(new OutputLine(source, text));
                }
            }
        }

        // A canceled command may continue to print, but its caller no longer expects lines.
        void StopReporting()
        {
            lock (lines)
            {
                reporting = false;
            }
        }
    }

    // The library's stream copies each piece into an array of the shared pool, which would keep several of 16 MiB for a backup.
    private static void WriteInPieces(Stream stream, ReadOnlySpan<byte> input)
    {
        const int Piece = 64 * 1024;
        for (var offset = 0; offset < input.Length; offset += Piece)
        {
            stream.Write(input.Slice(offset, Math.Min(Piece, input.Length - offset)));
        }
    }

    private Message NoFirstCommand(bool hasShell)
    {
        var within = SshMessages.Within(Span(link.Settings.DialTimeout));
        return SshMessages.LoginHangs(
            link.Login.HostName,
            link.Login.User,
            hasShell ? SshMessages.NoFirstCommand(within) : SshMessages.ShellHangs(within)
        );
    }

    private static Message Span(TimeSpan time) =>
        time.TotalMinutes >= 2 ? SshMessages.Minutes(time.TotalMinutes)
        : time.TotalSeconds >= 2 ? SshMessages.Seconds(time.TotalSeconds)
        : SshMessages.Milliseconds(time.TotalMilliseconds);
}
