using System.Runtime.ExceptionServices;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Backups;

/// <summary>Gives up on a target that stalls, and turns all its failures into a <see cref="ConflictException"/> that names it.</summary>
internal sealed class TimeLimitedFolder(BackupTarget target, TargetSecrets secrets, IBackupFolder folder, TimeProvider time) : IDisposable
{
    /// <summary>How long a target may take for a request, for a part of a file that it receives, or for a block that it sends.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private const int BlockSize = 256 << 10;
    private const int LongestReason = 300;

    /// <returns>The size of the file.</returns>
    /// <remarks>An exception of the content stays as it is.</remarks>
    public async Task<long> WriteAsync(string name, Stream content, CancellationToken cancellationToken)
    {
        ExceptionDispatchInfo? ofContent = null;
        try
        {
            return await RunAsync(WriteAsync, cancellationToken);
        }
        catch (ConflictException)
        {
            ofContent?.Throw();
            throw;
        }

        async Task<long> WriteAsync(CancellationTokenSource stall, CancellationToken token)
        {
            await using var watched = new ReadingStream(
                async (buffer, _) =>
                {
                    // Waiting for the content is not the target's fault.
                    stall.CancelAfter(Timeout.InfiniteTimeSpan);
                    try
                    {
                        return await content.ReadAsync(buffer, token);
                    }
                    catch (Exception e)
                    {
                        ofContent = ExceptionDispatchInfo.Capture(e);
                        throw;
                    }
                    finally
                    {
                        stall.CancelAfter(Patience);
                    }
                }
            );
            await folder.WriteAsync(name, watched, token);
            return watched.Position;
        }
    }

    /// <param name="cancellationToken">Also cancels reads.</param>
    /// <param name="owns">True if the stream disposes this folder.</param>
    public async Task<Stream> OpenAsync(string name, CancellationToken cancellationToken, bool owns = false)
    {
        var file = await RunAsync((_, token) => folder.OpenAsync(name, token), cancellationToken);
        var blocks = new ReadingStream(
            (buffer, _) =>
                new(RunAsync((_, token) => file.ReadAtLeastAsync(buffer, buffer.Length, false, token).AsTask(), cancellationToken)),
            end: () =>
            {
                file.Dispose();
                (owns ? folder : null)?.Dispose();
            }
        );
        return new BufferedStream(blocks, BlockSize);
    }

    public Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken) =>
        RunAsync((_, token) => folder.FindSizeAsync(name, token), cancellationToken);

    public Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        RunAsync(
            async (_, token) =>
            {
                await folder.DeleteAsync(name, token);
                return true;
            },
            cancellationToken
        );

    public void Dispose() => folder.Dispose();

    private async Task<T> RunAsync<T>(Func<CancellationTokenSource, CancellationToken, Task<T>> work, CancellationToken cancellationToken)
    {
        using var stall = new CancellationTokenSource(Patience, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(stall.Token, cancellationToken);
        try
        {
            // A hung network drive ignores the token.
            return await work(stall, cancellation.Token).WaitAsync(stall.Token);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            var reason = stall.IsCancellationRequested ? BackupMessages.TargetStalls(Patience.TotalMinutes) : Reason(e);
            throw new ConflictException(BackupMessages.TargetFailed(target.Name, target.Place, reason), e);
        }
    }

    // Servers choose these texts.
    private Message Reason(Exception e)
    {
        if (e is ConflictException known)
        {
            return known.Reason;
        }

        var redactor = new Redactor();
        redactor.Add(secrets.Password ?? "");
        var text = redactor.Clean(e.Message).ReplaceLineEndings(" ").TrimEnd('.', ' ');
        return (text.Length > LongestReason ? text[..LongestReason] : text) + ".";
    }
}
