namespace ClusterPanel.Core.Engine;

/// <inheritdoc cref="CommandKind.Change"/>
public sealed class ChangeCommand(string key) : StepCommand(key, CommandKind.Change);
