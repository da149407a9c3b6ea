namespace ClusterPanel.Core.Engine;

/// <inheritdoc cref="CommandKind.Read"/>
public sealed class ReadCommand(string key) : StepCommand(key, CommandKind.Read);
