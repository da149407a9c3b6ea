namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Standard input of a command. It can be stopped between two packets: if a packet follows the end of its channel, sshd closes the whole
/// connection, and with it every other command on that host.
/// </summary>
internal sealed class CommandInput(Stream inner, Action onSent) : Stream
{
    private const int ChunkSize = 64 * 1024;
    private volatile bool _stopped;

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Makes the next write fail with <see cref="OperationCanceledException"/>.</summary>
    public void Stop() => _stopped = true;

    public override void Write(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            if (_stopped)
            {
                throw new OperationCanceledException("The command was canceled.");
            }

            var count = Math.Min(bytes.Length, ChunkSize);
            inner.Write(bytes[..count]);
            onSent();
            bytes = bytes[count..];
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    /// <summary>Signals the end of the input to the command.</summary>
    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
        }

        base.Dispose(disposing);
    }
}
