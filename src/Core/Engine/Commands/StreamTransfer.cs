using System.Globalization;
using System.Text;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Moves a large file between a stream and the target, one command for each part. The SSH library has no flow control, so this is what
/// limits the memory. The next part travels while the panel works on the previous one.
/// </summary>
internal sealed class StreamTransfer(AttemptScope scope, CancellationToken cancellationToken)
{
    /// <summary>The size of a part.</summary>
    public const int PartSize = 8 << 20;

    /// <summary>A file of the target, or of another member. The command reads the number of a part, from 0, and prints that part.</summary>
    public Stream Receive(ReadCommand command, long length, ClusterMember? on = null)
    {
        var (planned, host) = (scope.Find(command), on ?? scope.Target);
        var (current, spare, number) = (new MemoryStream(), new MemoryStream(), 0L);
        var next = FetchAsync(planned, host, 0, length, spare);
        return new ReadingStream(
            async (buffer, _) =>
            {
                if (current.Position == current.Length && number * PartSize < length)
                {
                    await next;
                    (current, spare) = (spare, current);
                    next = FetchAsync(planned, host, ++number, length, spare);
                }

                return current.Read(buffer.Span);
            },
            length
        );
    }

    /// <summary>Writes a file on the target. The command reads a line with the offset and the whole length, and then a part.</summary>
    public async Task SendAsync(ChangeCommand command, Stream content, long length)
    {
        const int LineLength = 42;
        var planned = scope.Find(command);
        await scope.BeginAsync(planned, scope.Target, cancellationToken);
        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var (current, spare) = (new byte[LineLength + PartSize], new byte[LineLength + PartSize]);
        var sending = Task.CompletedTask;
        for (var offset = 0L; offset < length; offset += PartSize)
        {
            var size = (int)Math.Min(PartSize, length - offset);
            Encoding.ASCII.GetBytes(string.Format(CultureInfo.InvariantCulture, "{0,20} {1,20}\n", offset, length), current);
            try
            {
                await content.ReadExactlyAsync(current.AsMemory(LineLength, size), cancellationToken);
            }
            finally
            {
                await sending;
            }

            scope.Report(EngineMessages.FileTransferring(new(offset, length)));
            sending = SendAsync(current.AsMemory(0, LineLength + size));
            (current, spare) = (spare, current);
        }

        await sending;

        // Without the lock, which the reader of a lost connection would hold for minutes.
        async Task SendAsync(ReadOnlyMemory<byte> part)
        {
            var fenced = new HostCommand(planned.Sentence, scope.Run.Fence.Check(planned.Script), planned.Timeout) { Input = part };
            await scope.ThrowIfFailedAsync(await session.RunAsync(fenced, cancellationToken), scope.Target, planned, cancellationToken);
        }
    }

    private async Task FetchAsync(PlannedCommand planned, ClusterMember host, long number, long length, MemoryStream part)
    {
        part.SetLength(0);
        var expected = Math.Min(PartSize, length - (number * PartSize));
        if (expected <= 0)
        {
            return;
        }

        part.Capacity = Math.Max(part.Capacity, (int)expected);
        scope.Report(EngineMessages.FileTransferring(new(number * PartSize, length)));
        var session = await scope.SessionAsync(host, cancellationToken);
        var input = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{number}\n"));
        var result = await session.RunAsync(
            new(planned.Sentence, planned.Script, planned.Timeout) { Input = input, Output = part },
            cancellationToken
        );
        scope.ThrowIfFailed(result, host, planned);
        part.Position =
            part.Length == expected
                ? 0
                : throw new CommandFailedException(host.HostName, planned.Sentence, 0, EngineMessages.OutputMalformed);
    }
}
