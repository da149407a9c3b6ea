using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Uploads files of the plan to the target.</summary>
internal sealed class PlannedUpload(AttemptScope scope)
{
    /// <summary>Uploads a file and shows the progress as the attempt's activity.</summary>
    public async Task RunAsync(
        PlannedCommand command,
        string localPath,
        string remotePath,
        string sha256,
        CancellationToken cancellationToken
    )
    {
        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var startTime = scope.Run.Time.GetTimestamp();
        UploadProgress last = default;
        var reports = new UploadReports(p =>
        {
            last = p;
            scope.Report(EngineMessages.FileTransferring(p));
        });
        await scope.SayAsync(command.Sentence, cancellationToken);
        var sent = await SendAsync(
            command,
            () => session.UploadAsync(localPath, remotePath, sha256, scope.Run.Fence, reports, cancellationToken),
            cancellationToken
        );
        await scope.SayAsync(
            sent ? EngineMessages.FileSent(last.Total, scope.Run.Time.GetElapsedTime(startTime)) : EngineMessages.FileAlreadySent,
            cancellationToken
        );
    }

    // The scripts of an upload run behind the fence too.
    private async Task<bool> SendAsync(PlannedCommand command, Func<Task<bool>> upload, CancellationToken cancellationToken)
    {
        try
        {
            return await upload();
        }
        catch (CommandFailedException e) when (e.ExitCode is Fence.Outdated or Fence.Busy or Fence.Foreign)
        {
            await scope.ThrowIfFailedAsync(
                new CommandResult(e.ExitCode, "", string.Join('\n', e.LastLines)),
                scope.Target,
                command,
                cancellationToken
            );
            throw;
        }
    }

    private sealed class UploadReports(Action<UploadProgress> report) : IProgress<UploadProgress>
    {
        public void Report(UploadProgress value) => report(value);
    }
}
