namespace ClusterPanel.Core.Builds;

/// <summary>The state of one download.</summary>
/// <param name="Name">The file or the image's layer.</param>
/// <param name="Received">Bytes so far.</param>
/// <param name="Size">All bytes, if the server states them. The last report has as many as <paramref name="Received"/>.</param>
/// <param name="BytesPerSecond">The speed since the last request.</param>
/// <param name="Problem">Why the download waits, or null.</param>
public sealed record Transfer(string Name, long Received, long? Size, double BytesPerSecond, Message? Problem = null);
