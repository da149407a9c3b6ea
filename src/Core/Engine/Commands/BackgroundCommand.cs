namespace ClusterPanel.Core.Engine;

/// <inheritdoc cref="CommandKind.Background"/>
public sealed class BackgroundCommand(string key) : StepCommand(key, CommandKind.Background);
