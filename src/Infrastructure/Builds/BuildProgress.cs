using ClusterPanel.Core.Builds;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>The state of the running build, which its downloads change at the same time.</summary>
internal sealed class BuildProgress(Build build, TimeProvider time)
{
    private static readonly TimeSpan Stalled = TimeSpan.FromSeconds(3);

    private readonly OrderedDictionary<string, (Transfer Transfer, long At)> _transfers = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private Build _build = build with { Status = BuildStatus.Fetching, FetchedParts = 0 };

    public Build Now
    {
        get
        {
            lock (_gate)
            {
                return _build with { Transfers = [.. _transfers.Values.Select(t => Current(t.Transfer, t.At))] };
            }
        }
    }

    public void Change(Func<Build, Build> change)
    {
        lock (_gate)
        {
            _build = change(_build);
        }
    }

    public void Report(Transfer transfer)
    {
        lock (_gate)
        {
            _transfers[transfer.Name] = (transfer, time.GetTimestamp());
        }
    }

    // A download reports only when bytes arrive.
    private Transfer Current(Transfer transfer, long reportedAt) =>
        transfer.Received != transfer.Size && time.GetElapsedTime(reportedAt) > Stalled ? transfer with { BytesPerSecond = 0 } : transfer;
}
