using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Uploads files of the plan to the target.</summary>
internal sealed class PlannedUpload(AttemptScope scope)
{
    private readonly TransferForecast _forecast = scope.Run.ForecastOf(scope.Stage);
    private readonly TaskCompletionSource<Message> _isSlow = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Uploads files one after the other, and shows the progress of all as the attempt's activity.</summary>
    /// <param name="fasterWays">What users are advised if the stage's uploads take long.</param>
    public async Task RunAsync(
        PlannedCommand command,
        IReadOnlyList<UploadFile> files,
        Message fasterWays,
        CancellationToken cancellationToken
    )
    {
        var uploads = SendAllAsync(command, files, fasterWays, cancellationToken);
        try
        {
            await Task.WhenAny(uploads, _isSlow.Task);
            if (_isSlow.Task.IsCompleted && _forecast.TryAnnounce())
            {
                await scope.SayAsync(await _isSlow.Task, cancellationToken);
            }
        }
        finally
        {
            await uploads.ConfigureAwait(Awaiting.Quietly);
            _forecast.End(scope.Target.HostId);
        }

        await uploads;
    }

    private async Task SendAllAsync(
        PlannedCommand command,
        IReadOnlyList<UploadFile> files,
        Message fasterWays,
        CancellationToken cancellationToken
    )
    {
        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var startTime = scope.Run.Time.GetTimestamp();
        var (total, done) = (files.Sum(f => f.Size), 0L);
        var reports = new UploadReports(p => Report(new(done + p.Sent, total), fasterWays));
        await scope.SayAsync(command.Sentence, cancellationToken);
        List<UploadFile> sent = [];
        foreach (var file in files)
        {
            Task<bool> UploadAsync() =>
                session.UploadAsync(file.LocalPath, file.RemotePath, file.Sha256, scope.Run.Fence, reports, cancellationToken);
            if (await SendAsync(command, UploadAsync, cancellationToken))
            {
                sent.Add(file);
            }

            done += file.Size;
        }

        var elapsed = scope.Run.Time.GetElapsedTime(startTime);
        await scope.SayAsync(
            sent.Count > 0 ? EngineMessages.FileSent(sent.Sum(f => f.Size), elapsed) : EngineMessages.FileAlreadySent,
            cancellationToken
        );
    }

    private void Report(UploadProgress progress, Message fasterWays)
    {
        _forecast.See(scope.Target.HostId, progress);
        var queued = scope.Stage.Hosts.Count(h => scope.Run.LastAttempt(scope.Stage.Key, h.Member.HostId) is null);
        var activity = EngineMessages.FileTransferring(progress);
        if (_forecast.IfLong(queued) is { } forecast)
        {
            var advice = forecast + " " + fasterWays;
            _isSlow.TrySetResult(advice);
            activity = EngineMessages.FileTransferringSlowly(activity, advice);
        }

        scope.Report(activity);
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
