using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>A file <c>NAME.sh</c>, before its arguments and the files that it includes are filled in.</summary>
internal sealed partial class ScriptFile(string name, string text)
{
    private readonly string[] _parts = NotInTheText().Split(text.TrimEnd('\n'));

    public static string Folder { get; } = Path.GetFullPath(PrivateMachine.Beside("../../../src"));

    public string Name => name;

    /// <summary>Hosts run such a file by itself, so its variables reach no other.</summary>
    public bool IsProgram { get; } = text.StartsWith("#!", StringComparison.Ordinal);

    public ShellVariables Variables { get; } = new(text);

    /// <summary>The names of the files that run as a part of this one. A here-document only prints a file.</summary>
    public IReadOnlyList<string> Includes { get; } =
    [.. Include().Matches(ShellVariables.WithoutDocuments(text)).Select(m => m.Groups[1].Value)];

    public static IEnumerable<string> Paths() => Directory.EnumerateFiles(Folder, "*.sh", SearchOption.AllDirectories);

    public static ScriptFile Read(string path) => new(Path.GetFileName(path), File.ReadAllText(path));

    /// <summary>The variables in the line <c>## LABEL: $a $b</c> of the comments with which the file begins.</summary>
    public IEnumerable<string> Listed(string label) =>
        from line in text.Split('\n').TakeWhile(l => l.StartsWith('#'))
        where line.StartsWith($"## {label}: $", StringComparison.Ordinal)
        from variable in line.Split(" $").Skip(1)
        select variable;

    /// <summary>Whether a script for hosts has all parts of this file, one after the other.</summary>
    public bool IsIn(string script)
    {
        var at = 0;
        foreach (var part in _parts)
        {
            var found = script.IndexOf(part, at, StringComparison.Ordinal);
            if (found < 0)
            {
                return false;
            }

            at = found + part.Length;
        }

        return true;
    }

    // Arguments, other scripts, and comments for readers.
    [GeneratedRegex(@"@[A-Z][A-Z0-9_]*@|^\. [a-z0-9-]+\.sh$|^ *##.*\n", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex NotInTheText();

    [GeneratedRegex(@"^\. ([a-z0-9-]+\.sh)$", RegexOptions.Multiline)]
    private static partial Regex Include();
}
