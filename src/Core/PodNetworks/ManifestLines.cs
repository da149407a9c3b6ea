using System.Globalization;
using System.Text;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>The lines of a manifest and the changes to them. A YAML library would reformat the whole text.</summary>
internal sealed class ManifestLines
{
    private const int Context = 2;

    private readonly string[] _lines;
    private readonly Dictionary<int, string> _changed = [];
    private readonly Dictionary<int, List<string>> _inserted = [];

    public ManifestLines(string text)
    {
        var lines = text.Split('\n');

        // The text after the last line feed is not a line.
        _lines = lines[^1].Length == 0 ? lines[..^1] : lines;
    }

    public int Count => _lines.Length;

    /// <summary>The original line.</summary>
    public string this[int line] => _lines[line];

    /// <summary>Index of the first matching line at or after <paramref name="from"/>, or -1.</summary>
    public int Find(int from, Predicate<string> match) => Array.FindIndex(_lines, from, match);

    /// <summary>True for an empty line or a comment.</summary>
    public bool IsEmpty(int line) => _lines[line].AsSpan().TrimStart() is [] or ['#', ..];

    /// <summary>Number of blanks at the start of a line.</summary>
    public int Indent(int line) => _lines[line].Length - _lines[line].AsSpan().TrimStart(' ').Length;

    /// <summary>Replaces a line.</summary>
    public void Change(int line, string text)
    {
        if (_lines[line] != text)
        {
            _changed[line] = text;
        }
    }

    /// <summary>Inserts lines before an existing one.</summary>
    public void InsertBefore(int line, params IEnumerable<string> texts)
    {
        if (!_inserted.TryGetValue(line, out var inserted))
        {
            _inserted[line] = inserted = [];
        }

        inserted.AddRange(texts);
    }

    /// <summary>The text with the changes.</summary>
    public string Text() =>
        string.Join('\n', _lines.SelectMany((line, i) => _inserted.GetValueOrDefault(i, []).Append(_changed.GetValueOrDefault(i, line))));

    /// <summary>The changes in the unified diff format without its two header lines. Empty if there are none.</summary>
    public string Diff()
    {
        var diff = new StringBuilder();
        var touched = _changed.Keys.Union(_inserted.Keys).Order().ToList();
        var shift = 0;
        for (var next = 0; next < touched.Count; next++)
        {
            // Combines changes whose context lines meet.
            var first = Math.Max(0, touched[next] - Context);
            while (next + 1 < touched.Count && touched[next + 1] - touched[next] <= 2 * Context + 1)
            {
                next++;
            }

            var last = Math.Min(Count - 1, touched[next] + Context);
            var count = last - first + 1;
            var inserted = _inserted.Where(i => i.Key >= first && i.Key <= last).Sum(i => i.Value.Count);
            diff.Append(CultureInfo.InvariantCulture, $"@@ -{first + 1},{count} +{first + 1 + shift},{count + inserted} @@\n");
            shift += inserted;
            AppendLines(diff, first, last);
        }

        return diff.ToString();
    }

    private void AppendLines(StringBuilder diff, int first, int last)
    {
        var added = new StringBuilder();
        for (var line = first; line <= last; line++)
        {
            foreach (var text in _inserted.GetValueOrDefault(line, []))
            {
                added.Append('+').Append(text).Append('\n');
            }

            if (_changed.TryGetValue(line, out var changed))
            {
                diff.Append('-').Append(_lines[line]).Append('\n');
                added.Append('+').Append(changed).Append('\n');
                continue;
            }

            diff.Append(added).Append(' ').Append(_lines[line]).Append('\n');
            added.Clear();
        }

        diff.Append(added);
    }
}
