namespace ClusterPanel.Core.Engine;

/// <inheritdoc cref="CommandKind.Upload"/>
public sealed class UploadCommand(string key) : StepCommand(key, CommandKind.Upload);
