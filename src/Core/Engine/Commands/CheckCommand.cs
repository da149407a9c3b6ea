namespace ClusterPanel.Core.Engine;

/// <summary>Prints the expected word if a condition holds, and the answer is null. Any other line is the reason why it does not.</summary>
public sealed class CheckCommand(string key, string expected = "right") : ReadCommand<string?>(key, line => line == expected ? null : line);
