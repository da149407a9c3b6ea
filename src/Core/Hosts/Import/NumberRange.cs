using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Numbers in brackets, as Ansible, Slurm and pdsh write them: <c>node[1-3]</c>, <c>node[01:12,20].example.org</c>, <c>10.0.0.[11-13]</c>.
/// </summary>
internal static partial class NumberRange
{
    /// <summary>The names or addresses that the text stands for. Without numbers in brackets, this is the text itself.</summary>
    /// <exception cref="FormatException">A range ends before it starts, or there are too many numbers.</exception>
    public static IReadOnlyList<string> Expand(string text)
    {
        if (Pattern().Match(text) is not { Success: true } match)
        {
            return [text];
        }

        var ranges = match.Groups["numbers"].Value.Split(',').Select(r => r.Split('-', ':')).ToList();
        if (ranges.Any(r => Number(r[^1]) < Number(r[0])))
        {
            throw new MalformedException(HostsMessages.RangeReversed(text));
        }

        var count = ranges.Sum(r => (long)Number(r[^1]) - Number(r[0]) + 1);
        if (count > HostList.MaxHosts)
        {
            throw new MalformedException(HostsMessages.RangeHasTooManyNumbers(text, count, HostList.MaxHosts));
        }

        // The first number of a range says how many digits all of them have.
        return
        [
            .. ranges
                .SelectMany(r =>
                    Enumerable
                        .Range(Number(r[0]), Number(r[^1]) - Number(r[0]) + 1)
                        .Select(n => n.ToString(CultureInfo.InvariantCulture).PadLeft(r[0].Length, '0'))
                )
                .Select(n => match.Groups["before"].Value + n + match.Groups["after"].Value),
        ];
    }

    private static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"^(?<before>[^\[\]]*)\[(?<numbers>[0-9]{1,9}(?:[-:][0-9]{1,9})?(?:,[0-9]{1,9}(?:[-:][0-9]{1,9})?)*)\](?<after>[^\[\]]*)\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Pattern();
}
