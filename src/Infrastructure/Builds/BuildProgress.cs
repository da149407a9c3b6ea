using ClusterPanel.Core.Builds;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>The state of the running build, which its downloads change at the same time.</summary>
internal sealed class BuildProgress(Build build)
{
    private readonly OrderedDictionary<string, Transfer> _transfers = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private Build _build = build with { Status = BuildStatus.Fetching, FetchedParts = 0 };

    public Build Now
    {
        get
        {
            lock (_gate)
            {
                return _build with { Transfers = [.. _transfers.Values] };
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
            _transfers[transfer.Name] = transfer;
        }
    }
}
