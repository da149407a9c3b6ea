using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Feeds;

/// <summary>
/// Log lines without their repetitions. A program that retries, such as kubeadm while etcd's learner catches up, would otherwise fill the
/// page with what looks like a failure.
/// </summary>
public sealed partial class FoldedLog
{
    // A counter of attempts gains a digit, and JSON's times lose their last zeros.
    private const int MaxDifferenceInLength = 4;

    private readonly List<LogLine> _lines = [];
    private readonly Dictionary<long, int> _counts = [];

    /// <param name="marked">The number of a line that stays in any case, or null.</param>
    public FoldedLog(IReadOnlyList<LogLine> lines, long? marked)
    {
        // Hosts work at the same time, so other hosts' lines come between the repetitions.
        Dictionary<string, LogLine> lastOfHost = [];
        foreach (var line in lines)
        {
            if (line.Sequence != marked && lastOfHost.TryGetValue(line.Host, out var last) && Repeats(line, last))
            {
                _counts[last.Sequence] = CountOf(last) + 1;
                continue;
            }

            _lines.Add(line);
            lastOfHost[line.Host] = line;
        }
    }

    /// <summary>The first line of each repetition, and all other lines.</summary>
    public IReadOnlyList<LogLine> Lines => _lines;

    /// <summary>How many lines of the log one of <see cref="Lines"/> stands for.</summary>
    public int CountOf(LogLine line) => _counts.GetValueOrDefault(line.Sequence, 1);

    private static bool Repeats(LogLine line, LogLine last) =>
        line.Stream != LineSource.Panel
        && line.Stream == last.Stream
        && line.Stage == last.Stage
        && Math.Abs(line.Text.Length - last.Text.Length) <= MaxDifferenceInLength
        && Varying().Replace(line.Text, "") == Varying().Replace(last.Text, "");

    // Times, addresses in memory, and numbers of attempts. Any other number can be a result.
    [GeneratedRegex("""\d\d:\d\d:\d\d(\.\d+)?|0x[0-9a-f]+|"attempt":\d+""", RegexOptions.CultureInvariant)]
    private static partial Regex Varying();
}
