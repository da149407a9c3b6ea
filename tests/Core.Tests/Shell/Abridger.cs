using System.Text;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>
/// Shows each passage of several texts once. A repeated passage becomes <c>&gt;&gt;&gt;&gt; 12 lines of NAME, from: FIRST LINE</c>.
/// Nothing is lost, because the passage begins where that text has this line for the first time.
/// </summary>
internal sealed class Abridger
{
    // Shorter passages are easier to read than to look up.
    private const int FewestLines = 3;

    private readonly Dictionary<string, List<(string Name, string[] Lines, int At)>> _beginnings = [];
    private readonly Dictionary<string, string> _names = [];

    /// <summary>The texts under their names, without what this or an earlier call has shown.</summary>
    public string Show(IEnumerable<(string Name, string Text)> texts) =>
        string.Join('\n', texts.Select(t => $"==== {t.Name}\n{Abridge(t.Name, t.Text.TrimEnd('\n'))}"));

    private string Abridge(string name, string text)
    {
        if (!_names.TryAdd(text, name))
        {
            return $">>>> the same as {_names[text]}\n";
        }

        var (lines, shown, seen) = (text.Split('\n'), new StringBuilder(), new HashSet<string> { "" });
        for (int at = 0, next = 0; at < lines.Length; at++)
        {
            _beginnings.TryAdd(lines[at], []);
            if (at == next)
            {
                var (source, count) = _beginnings[lines[at]]
                    .Select(b => (b.Name, Count: b.Lines.AsSpan(b.At).CommonPrefixLength(lines.AsSpan(at))))
                    .DefaultIfEmpty()
                    .MaxBy(b => b.Count);
                // Empty lines separate commands, so they stay visible.
                count = lines.AsSpan(at, count).LastIndexOfAnyExcept("") + 1;
                shown.AppendLine(count < FewestLines ? lines[at] : $">>>> {count} lines of {source}, from: {lines[at]}");
                next += count < FewestLines ? 1 : count;
            }

            if (seen.Add(lines[at]))
            {
                _beginnings[lines[at]].Add((name, lines, at));
            }
        }

        return shown.ToString();
    }
}
