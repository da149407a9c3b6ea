using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Estimates how long the uploads of one stage still take, from the rates of those that run.</summary>
/// <param name="width">How many hosts of the stage work at once.</param>
internal sealed class TransferForecast(int width, TimeProvider time)
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(5);

    // The buffers of a connection take the first megabytes at once, whatever its speed is.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ShortestMeasurement = TimeSpan.FromSeconds(15);

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, Upload> _running = [];
    private readonly long _start = time.GetTimestamp();
    private double _lastEndedRate;
    private int _isAnnounced;

    /// <summary>Notes how far a host's upload is.</summary>
    public void See(Guid host, UploadProgress progress)
    {
        lock (_lock)
        {
            if (!_running.TryGetValue(host, out var upload))
            {
                upload = new Upload(time);
                _running[host] = upload;
            }

            upload.See(progress);
        }
    }

    /// <summary>Notes that a host's upload has succeeded or failed.</summary>
    public void End(Guid host)
    {
        lock (_lock)
        {
            if (_running.Remove(host, out var upload))
            {
                _lastEndedRate = upload.Progress.Sent / Math.Max(1, upload.Elapsed.TotalSeconds);
            }
        }
    }

    /// <summary>A sentence with the rate and the remaining time, if the uploads take over five minutes in all. Otherwise null.</summary>
    /// <param name="queued">The number of hosts that have not begun the stage. They count as large as those that run.</param>
    public Message? IfLong(int queued)
    {
        lock (_lock)
        {
            var measured = _running.Values.Where(u => u.BytesPerSecond > 0).ToList();
            // Without the rate of an upload that is still being measured, the time would come out too long.
            if (measured.Count == 0 || _running.Values.Any(u => u.IsBeingMeasured))
            {
                return null;
            }

            var measuredRate = measured.Sum(u => u.BytesPerSecond);
            // Fast hosts end before they are measured, and the queue moves past a slow host at their rate.
            var stageRate = measuredRate + ((width - measured.Count) * _lastEndedRate);
            var unsent = measured.Sum(u => u.Unsent) + (queued * measured.Average(u => u.Progress.Total));
            var slowest = measured.Max(u => u.Unsent / u.BytesPerSecond);
            var remaining = TimeSpan.FromSeconds(Math.Max(slowest, unsent / stageRate));
            return time.GetElapsedTime(_start) + remaining > Long ? EngineMessages.TransfersAreSlow(measuredRate, remaining) : null;
        }
    }

    /// <summary>True only for the first caller, so that the log has the forecast once.</summary>
    public bool TryAnnounce() => Interlocked.Exchange(ref _isAnnounced, 1) == 0;

    private sealed class Upload(TimeProvider time)
    {
        private readonly long _start = time.GetTimestamp();
        private (long At, long Sent)? _afterWarmUp;

        public UploadProgress Progress { get; private set; }

        public long Unsent => Progress.Total - Progress.Sent;

        public TimeSpan Elapsed => time.GetElapsedTime(_start);

        /// <summary>0 until the upload has run long enough.</summary>
        public double BytesPerSecond { get; private set; }

        public bool IsBeingMeasured => BytesPerSecond == 0 && Elapsed >= WarmUp;

        public void See(UploadProgress progress)
        {
            Progress = progress;
            if (_afterWarmUp is not { } first)
            {
                _afterWarmUp = Elapsed >= WarmUp ? (time.GetTimestamp(), progress.Sent) : null;
            }
            else if (time.GetElapsedTime(first.At) >= ShortestMeasurement)
            {
                BytesPerSecond = (progress.Sent - first.Sent) / time.GetElapsedTime(first.At).TotalSeconds;
            }
        }
    }
}
