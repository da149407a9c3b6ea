using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Reads the shell scripts for hosts. Each is a file <c>NAME.sh</c> next to the code that uses it, and a resource of its assembly.
/// <c>@NAME@</c> is replaced by an argument, and a line <c>. other.sh</c> by another script. Lines that start with <c>##</c> are comments
/// for readers and are not sent to hosts.
/// </summary>
public static partial class ShellScript
{
    private static readonly ConcurrentDictionary<(Assembly Assembly, string Name), string> Texts = new();

    internal static string Text(string name, params (string Name, object Value)[] arguments) =>
        Text(typeof(ShellScript).Assembly, name, arguments);

    /// <summary>The text of a script with its arguments, without a line feed at the end.</summary>
    /// <param name="assembly">The assembly that contains the script.</param>
    /// <param name="name">Name of the file, without <c>.sh</c>.</param>
    /// <param name="arguments">Exactly the arguments of the script. They are inserted unchanged, so the caller must quote them.</param>
    /// <exception cref="ArgumentException">The script does not exist, or an argument is missing or unknown.</exception>
    public static string Text(Assembly assembly, string name, params (string Name, object Value)[] arguments)
    {
        var used = new HashSet<string>();
        var text = Argument()
            .Replace(Texts.GetOrAdd((assembly, name), Read), match =>
            {
                var argument = match.Groups[1].Value;
                used.Add(argument);
                return Array.Find(arguments, a => a.Name == argument).Value is { } value
                    ? Convert.ToString(value, CultureInfo.InvariantCulture)!
                    : throw new ArgumentException(HostsMessages.ScriptArgumentMissing(name, argument).English, nameof(arguments));
            });
        return Array.Find(arguments, a => !used.Contains(a.Name)).Name is { } unknown
            ? throw new ArgumentException(HostsMessages.ScriptArgumentUnknown(name, unknown).English, nameof(arguments))
            : text;
    }

    private static string Read((Assembly Assembly, string Name) script)
    {
        using var stream = script.Assembly.GetManifestResourceStream($"{script.Name}.sh")
            ?? throw new ArgumentException(HostsMessages.ScriptMissing(script.Name, script.Assembly).English);
        using var reader = new StreamReader(stream);
        var text = ReaderComments().Replace(reader.ReadToEnd(), "").TrimEnd('\n');
        return Includes().Replace(text, match => Read((script.Assembly, match.Groups[1].Value)));
    }

    [GeneratedRegex("@([A-Z][A-Z0-9_]*)@", RegexOptions.CultureInvariant)]
    private static partial Regex Argument();

    [GeneratedRegex("^ *##.*\n", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex ReaderComments();

    [GeneratedRegex(@"^\. ([a-z0-9-]+)\.sh$", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex Includes();
}
