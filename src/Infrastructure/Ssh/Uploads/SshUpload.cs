using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Sends a file to a host through the standard input of a root shell. SFTP would need a second connection for each host, its subsystem,
/// and twice the disk space for users other than root. It is no faster, because the channel's window limits both.
/// </summary>
internal sealed class SshUpload(RootCommand root, string hostName, IScriptFence fence, TimeSpan stall, TimeProvider time, ILogger logger)
{
    private const int ChunkSize = 64 * 1024;
    private const long ReserveMiB = 16;
    private static readonly TimeSpan HashTimeout = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Sends what the host does not have. Returns false if it had everything.</summary>
    public async Task<bool> RunAsync(
        string localPath,
        string remotePath,
        string sha256,
        IProgress<UploadProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        if (!remotePath.StartsWith('/') || remotePath.EndsWith('/') || remotePath.Any(char.IsControl))
        {
            throw new ArgumentException($"\"{remotePath}\" is not the absolute path of a file.", nameof(remotePath));
        }

        if (sha256.Length != 64 || !sha256.All(char.IsAsciiHexDigitLower))
        {
            throw new ArgumentException("A SHA-256 has 64 lowercase hexadecimal digits.", nameof(sha256));
        }

        var file = new FileInfo(localPath);
        if (!file.Exists)
        {
            throw new HostUploadException(hostName, SshMessages.PackageFileMissing(localPath), FailureKind.Configuration);
        }

        var scripts = new UploadScripts(remotePath, sha256);
        var name = SshMessages.Upload(file.Name);
        for (var attempt = 1; ; attempt++)
        {
            var state = await RunAsync(SshMessages.CheckUpload(name), fence.Guard(scripts.Check), cancellationToken);
            if (Value(state, "present") is not null)
            {
                progress?.Report(new(file.Length, file.Length));
                return false;
            }

            var offset = Number(state, "part");
            if (offset > file.Length)
            {
                offset = 0;
            }

            CheckSpace(remotePath, file.Length - offset, Number(state, "free"));
            if (offset < file.Length || file.Length == 0)
            {
                Log.Upload(logger, hostName, remotePath, offset, file.Length);
                await SendAsync(name, scripts, file, offset, progress, cancellationToken);
            }

            if (Value(await RunAsync(SshMessages.FinishUpload(name), fence.Guard(scripts.Finish), cancellationToken), "done") is not null)
            {
                return true;
            }

            if (attempt == 2)
            {
                throw new HostUploadException(hostName, SshMessages.UploadDamaged(file.Name, hostName), FailureKind.Permanent);
            }
        }
    }

    private async Task SendAsync(
        Message name,
        UploadScripts scripts,
        FileInfo file,
        long offset,
        IProgress<UploadProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        // The host prints "stopped" if it accepts no more, so the panel does not send the rest.
        var stopped = 0;
        var command = new HostCommand(SshMessages.SendUpload(name), fence.Check(scripts.Append(offset)), Timeout.InfiniteTimeSpan)
        {
            OnLine = line =>
            {
                if (line.Text == UploadScripts.Stopped)
                {
                    Volatile.Write(ref stopped, 1);
                }
            },
        };
        using var pace = new UploadPace(stall, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(pace.Token, cancellationToken);
        CommandResult result;
        try
        {
            result = await root.RunAsync(
                command,
                stream =>
                {
                    Copy(file, offset, stream, () => Volatile.Read(ref stopped) != 0, pace.Sent, progress, cancellation.Token);
                    pace.Restart();
                },
                cancellation.Token
            );
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HostTimeoutException(
                hostName,
                SshMessages.UploadStalled(hostName, pace.LeastBytes / 1024, file.Name, stall.TotalSeconds),
                e
            );
        }

        if (result.Succeeded)
        {
            return;
        }

        throw result.ExitCode switch
        {
            UploadScripts.Moved or 143 => new HostUploadException(hostName, SshMessages.UploadBusy(file.Name, hostName), FailureKind.Busy),
            _ when result.Error.Contains("No space left", StringComparison.Ordinal) => new HostUploadException(
                hostName,
                SshMessages.DiskFull(hostName, file.Name, Mebibytes(file.Length)),
                FailureKind.Busy
            ),
            _ => new CommandFailedException(hostName, command.Summary, result.ExitCode, result.LastLines(5)),
        };
    }

    private void Copy(
        FileInfo file,
        long offset,
        Stream to,
        Func<bool> stopped,
        Action<int> onSent,
        IProgress<UploadProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        using var from = new FileStream(
            file.FullName,
            FileMode.Open,
            FileAccess.Read,
            FileShare.Read,
            bufferSize: 0,
            FileOptions.SequentialScan
        );
        from.Position = offset;
        var buffer = new byte[ChunkSize];
        var sent = offset;
        var reportedAt = time.GetTimestamp();
        progress?.Report(new(sent, file.Length));
        int count;
        while (!stopped() && (count = from.Read(buffer)) > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            to.Write(buffer, 0, count);
            sent += count;
            onSent(count);
            if (progress is not null && time.GetElapsedTime(reportedAt) >= ProgressInterval)
            {
                reportedAt = time.GetTimestamp();
                progress.Report(new(sent, file.Length));
            }
        }

        progress?.Report(new(sent, file.Length));
    }

    private void CheckSpace(string remotePath, long needed, long freeKiB)
    {
        if (freeKiB / 1024 < Mebibytes(needed) + ReserveMiB)
        {
            throw new HostUploadException(
                hostName,
                SshMessages.DiskTooSmall(
                    hostName,
                    freeKiB / 1024,
                    remotePath[..(remotePath.LastIndexOf('/') + 1)],
                    Mebibytes(needed) + ReserveMiB
                ),
                FailureKind.Busy
            );
        }
    }

    private async Task<CommandResult> RunAsync(Message summary, string script, CancellationToken cancellationToken)
    {
        var result = await root.RunAsync(new HostCommand(summary, script, HashTimeout), null, cancellationToken);
        return result.Succeeded ? result : throw new CommandFailedException(hostName, summary, result.ExitCode, result.LastLines(5));
    }

    private static string? Value(CommandResult result, string key) =>
        result
            .Output.Split('\n')
            .Where(l => l == key || l.StartsWith(key + " ", StringComparison.Ordinal))
            .Select(l => l[key.Length..].Trim())
            .FirstOrDefault();

    private static long Number(CommandResult result, string key) =>
        long.TryParse(Value(result, key), NumberStyles.None, CultureInfo.InvariantCulture, out var n) ? n : 0;

    private static long Mebibytes(long bytes) => (bytes + 1024 * 1024 - 1) / (1024 * 1024);
}
