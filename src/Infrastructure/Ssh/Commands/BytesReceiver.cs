namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Receives bytes as they arrive. They are valid only during the call.</summary>
internal delegate void BytesReceiver(ReadOnlySpan<byte> bytes);
