using ClusterPanel.Core.Builds;

namespace ClusterPanel.Web.Commands;

/// <summary>Prints the progress of downloads as plain lines: every few seconds, at a problem, and at the end of a large one.</summary>
internal sealed class TransferLines(TextWriter output, TimeProvider time)
{
    private const double MiB = 1 << 20;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, long> _shown = new(StringComparer.Ordinal);

    public void Show(Transfer transfer)
    {
        lock (_shown)
        {
            _shown.TryAdd(transfer.Name, time.GetTimestamp());
            var isWhole = transfer.Received == transfer.Size;
            if (transfer.Problem is not null || (isWhole ? transfer.Size >= MiB : time.GetElapsedTime(_shown[transfer.Name]) >= Interval))
            {
                _shown[transfer.Name] = time.GetTimestamp();
                var size = isWhole || transfer.Size is null ? "" : $" of {transfer.Size / MiB:0.0}";
                var state = transfer.Problem?.English
                    ?? $"{transfer.Received / MiB:0.0}{size} MiB, {transfer.BytesPerSecond / MiB:0.0} MiB/s";
                output.WriteLine($"  {transfer.Name}: {state}");
            }
        }
    }
}
