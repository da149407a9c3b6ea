using System.Runtime.ExceptionServices;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Runs commands over one connection. SSH.NET runs on other threads, so a caller never waits for it after the command was canceled or the
/// connection was lost.
/// </summary>
internal sealed class SshCommandRunner(SshConnection connection, SshClient client, SshWatchdog watchdog, TimeProvider time)
{
    // SSH.NET buffers everything that a host sends, even if nobody reads it. This is four times what the panel keeps of an output.
    private const int MaxOutput = 4 * BoundedOutput.Limit;
    private static readonly TimeSpan CleanUpTime = TimeSpan.FromSeconds(5);
    private volatile bool _hasAbandoned;

    /// <summary>True if a command was canceled. It may continue on the host, and occupies a session there.</summary>
    public bool HasAbandoned => _hasAbandoned;

    /// <summary>
    /// Runs one command line. <paramref name="cancellationToken"/> limits its time. A canceled command may continue on the host.
    /// </summary>
    /// <exception cref="ChannelRefusedException">Nothing was started. The caller may retry on another connection.</exception>
    /// <exception cref="HostUnreachableException">The connection was lost.</exception>
    /// <exception cref="HostAnswerException">The output is too long.</exception>
    public async Task<ChannelEnd> ExecuteAsync(
        Message summary,
        string commandLine,
        Action<Stream> writeInput,
        BytesReceiver onOutput,
        BytesReceiver onError,
        CancellationToken cancellationToken
    )
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, connection.Lost);
        watchdog.CommandStarted();
        var opening = DedicatedThread.RunAsync(() => SshChannel.Open(client, commandLine, watchdog.Heard));
        var writing = Task.CompletedTask;
        var ended = false;
        try
        {
            SshChannel channel;
            try
            {
                channel = await opening.WaitAsync(cancellation.Token);
                watchdog.Heard();
            }
            catch (Exception e)
                when (SshFailures.IsLink(e) || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested))
            {
                throw new ChannelRefusedException(SshFailures.IsRefusal(e));
            }

            writing = DedicatedThread.RunAsync(() => Write(channel.Input, writeInput));
            var output = DedicatedThread.RunAsync(() => Read(summary, channel.Command.OutputStream, onOutput));
            var error = DedicatedThread.RunAsync(() => Read(summary, channel.Command.ExtendedOutputStream, onError));
            var reading = Task.WhenAll(output, error);
            try
            {
                await await Task.WhenAny(
                        channel.Ended,
                        FailureAsync(output),
                        FailureAsync(error),
                        WriteFailureAsync(writing, channel.Ended)
                    )
                    .WaitAsync(cancellation.Token);
                await reading.WaitAsync(cancellation.Token);
                ended = true;
            }
            catch (ReceiverException e)
            {
                ExceptionDispatchInfo.Throw(e.InnerException!);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested && connection.Lost.IsCancellationRequested)
            {
                throw SshFailures.Lost(connection.Login.HostName, summary);
            }
            catch (Exception e) when (SshFailures.IsLink(e))
            {
                connection.Retire();
                throw SshFailures.Lost(connection.Login.HostName, summary);
            }
            finally
            {
                reading.Forget();
                channel.Ended.Forget();
            }

            return new ChannelEnd(channel.Command.ExitStatus, channel.Command.ExitSignal);
        }
        finally
        {
            watchdog.CommandEnded();
            _ = CleanUpAsync(opening, writing, ended);
        }
    }

    private static void Write(Stream input, Action<Stream> writeInput)
    {
        using (input)
        {
            writeInput(input);
        }
    }

    private void Read(Message summary, Stream stream, BytesReceiver receiver)
    {
        var buffer = new byte[32 * 1024];
        var total = 0;
        int count;
        while ((count = stream.Read(buffer)) > 0)
        {
            watchdog.Heard();
            total += count;
            if (total + stream.Length > MaxOutput)
            {
                throw new ReceiverException(
                    new HostAnswerException(
                        connection.Login.HostName,
                        SshMessages.OutputOf(summary),
                        SshMessages.OutputTooLarge(MaxOutput >> 20)
                    )
                );
            }

            try
            {
                receiver(buffer.AsSpan(0, count));
            }
            catch (Exception e)
            {
                throw new ReceiverException(e);
            }
        }
    }

    /// <summary>Fails if the task fails, and never completes otherwise.</summary>
    private static async Task FailureAsync(Task task)
    {
        await task;
        await Task.Delay(Timeout.Infinite);
    }

    /// <summary>Like <see cref="FailureAsync"/>, but a command may end without reading its input.</summary>
    private async Task WriteFailureAsync(Task writing, Task ended)
    {
        try
        {
            await writing;
        }
        catch (Exception e) when (SshFailures.IsLink(e))
        {
            // A command without the rest of its input ends only if its reader was killed: see RootShell.Announcing.
            await ended.WaitAsync(CleanUpTime, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!ended.IsCompleted)
            {
                throw;
            }
        }

        await Task.Delay(Timeout.Infinite);
    }

    private async Task CleanUpAsync(Task<SshChannel> opening, Task writing, bool ended)
    {
        if (!ended && !opening.IsFaulted)
        {
            _hasAbandoned = true;
        }

        try
        {
            if (ended)
            {
                await Task.Run(opening.Result.Command.Dispose);
            }
            else
            {
                // The command was canceled. Closing its channel may block if the connection is lost.
                await DedicatedThread.RunAsync(() => opening.GetAwaiter().GetResult().Abandon(writing)).WaitAsync(CleanUpTime, time);
            }
        }
        catch (TimeoutException)
        {
            connection.Retire();
        }
        catch (Exception e) when (SshFailures.IsLink(e))
        {
            // The channel was never opened, or was closed with its connection.
        }
        finally
        {
            writing.Forget();
        }
    }

    /// <summary>The receiver of the output failed, and not the connection.</summary>
    private sealed class ReceiverException(Exception inner) : Exception(inner.Message, inner);
}
