namespace ClusterPanel.Core.Steps;

/// <summary>Whether a host has its <see cref="HostSnapshot"/>. An incomplete one is missing.</summary>
internal enum RecordState
{
    Unknown,
    Missing,
    There,
}
