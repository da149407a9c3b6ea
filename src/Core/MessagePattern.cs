using System.Collections;
using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Resources;

namespace ClusterPanel.Core;

/// <summary>An English template, read backwards: it finds the arguments in a text.</summary>
internal sealed class MessagePattern(string catalog, string name, string template)
{
    private const string Ending = "Messages.resources";

    // Templates with less text, such as "{0}: {1}", would match anything.
    private const int LeastWording = 10;

    // These limit the work, because a host can write a part of the text.
    private const int MostCandidates = 3;
    private const int MostLevels = 4;

    private static readonly ConcurrentDictionary<Assembly, MessagePattern[]> Patterns = new();

    // Wording and placeholders in turns, with wording at both ends.
    private readonly string[] _parts = MessageCatalog.Placeholder().Split(template);

    private int Wording => _parts.Where((_, i) => i % 2 == 0).Sum(p => p.Length);

    public static Message Recognize(string text) =>
        Best([.. AppDomain.CurrentDomain.GetAssemblies().SelectMany(a => Patterns.GetOrAdd(a, Load))], text, null, MostLevels).Message;

    private static MessagePattern[] Load(Assembly assembly) =>
        assembly.FullName?.StartsWith(nameof(ClusterPanel), StringComparison.Ordinal) != true
            ? []
            :
            [
                .. assembly
                    .GetManifestResourceNames()
                    .Where(n => n.EndsWith(Ending, StringComparison.Ordinal))
                    .SelectMany(n => Load(assembly, n)),
            ];

    private static List<MessagePattern> Load(Assembly assembly, string file)
    {
        using var reader = new ResourceReader(assembly.GetManifestResourceStream(file)!);
        var all = reader.Cast<DictionaryEntry>().Select(e => new MessagePattern(file[..^Ending.Length], (string)e.Key, (string)e.Value!));
        // Nothing tells where the first of two adjacent placeholders ends.
        return [.. all.Where(p => p._parts.Length == 1 || (p.Wording >= LeastWording && p._parts[1..^1].All(t => t.Length > 0)))];
    }

    // The reading that explains most of the text.
    private static (Message Message, int Wording) Best(MessagePattern[] all, string text, string? outerCatalog, int levels) =>
        all.Where(p => levels > 0 && p.Match(text, outerCatalog) is not null)
            .OrderByDescending(p => p.Wording)
            .Take(MostCandidates)
            .Select(p => p.Read(all, text, levels))
            .DefaultIfEmpty((Message: (Message)text, Wording: 0))
            .MaxBy(r => r.Wording);

    private (Message Message, int Wording) Read(MessagePattern[] all, string text, int levels)
    {
        var arguments = Match(text, catalog)!.Select(a => Best(all, a, catalog, levels - 1)).ToList();
        return (new($"{catalog}.{name}", [.. arguments.Select(a => a.Message)], text), Wording + arguments.Sum(a => a.Wording));
    }

    private string[]? Match(string text, string? outerCatalog)
    {
        if (_parts is [var whole])
        {
            // A single word, such as "master", is more likely a name.
            return text == whole && (outerCatalog == catalog || text.Contains(' ', StringComparison.Ordinal)) ? [] : null;
        }

        if (!text.StartsWith(_parts[0], StringComparison.Ordinal) || !text.EndsWith(_parts[^1], StringComparison.Ordinal))
        {
            return null;
        }

        SortedList<int, string>? arguments = null;
        var start = _parts[0].Length;
        for (var i = 2; i < _parts.Length; i += 2)
        {
            var end = i == _parts.Length - 1 ? text.Length - _parts[i].Length : text.IndexOf(_parts[i], start, StringComparison.Ordinal);
            if (end < start)
            {
                return null;
            }

            var index = int.Parse(_parts[i - 1][1..^1].Split(':')[0], CultureInfo.InvariantCulture);
            arguments ??= [];
            if (!arguments.TryAdd(index, text[start..end]) && arguments[index] != text[start..end])
            {
                return null;
            }

            start = end + _parts[i].Length;
        }

        return [.. arguments!.Values];
    }
}
