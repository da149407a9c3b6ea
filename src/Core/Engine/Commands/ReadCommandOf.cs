namespace ClusterPanel.Core.Engine;

/// <summary>Changes nothing, and answers in its first line. The parser must expect any text.</summary>
public class ReadCommand<T>(string key, Func<string, T> parse) : StepCommand(key, CommandKind.Read)
{
    internal T Parse(string line) => parse(line);
}
