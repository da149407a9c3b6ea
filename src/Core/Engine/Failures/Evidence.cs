namespace ClusterPanel.Core.Engine;

/// <summary>Data that the panel collected after a failure.</summary>
/// <param name="Title">The source, for example "journal of kubelet".</param>
/// <param name="Text">The text without secrets, up to a limit.</param>
public sealed record Evidence(Message Title, string Text);
