using System.Buffers;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>Splits a line of a host list as spreadsheets and people write it.</summary>
internal static class HostListCells
{
    private const int LongestNumbers = 200;
    private static readonly SearchValues<char> Numbers = SearchValues.Create("0123456789,:-");

    /// <summary>
    /// The cells of a line. A separator belongs to the cell if it is inside quotation marks, or between numbers as in <c>node[1,3]</c>.
    /// </summary>
    /// <param name="separators">The characters between cells. If a blank is among them, <c>#</c> starts a comment.</param>
    /// <param name="isOpen">True if the line ends inside quotation marks.</param>
    public static List<string> Split(string line, string separators, out bool isOpen)
    {
        var (cells, cell) = (new List<string>(), new StringBuilder());
        var hasComments = separators.Contains(' ');
        isOpen = false;
        for (var i = 0; i < line.Length; i++)
        {
            var c = line[i];
            if (isOpen && c == '"' && i + 1 < line.Length && line[i + 1] == '"')
            {
                // Two quotation marks inside of others stand for one.
                cell.Append(line[++i]);
            }
            else if (c == '"' && (isOpen || cell.Length == 0))
            {
                isOpen = !isOpen;
            }
            else if (isOpen)
            {
                cell.Append(c);
            }
            else if (c == '#' && hasComments)
            {
                break;
            }
            else if (separators.Contains(c))
            {
                cells.Add(cell.ToString().Trim());
                cell.Clear();
            }
            else if (c == '[' && NumbersAt(line, i) is > 0 and var length)
            {
                cell.Append(line, i, length);
                i += length - 1;
            }
            else if (c != ' ' || cell.Length > 0)
            {
                cell.Append(c);
            }
        }

        cells.Add(cell.ToString().Trim());
        return cells;
    }

    // The length of "[1,3-5]" at this place, or 0.
    private static int NumbersAt(string line, int start)
    {
        var text = line.AsSpan(start, Math.Min(LongestNumbers, line.Length - start));
        var end = text.IndexOf(']');
        return end > 0 && !text[1..end].ContainsAnyExcept(Numbers) ? end + 1 : 0;
    }
}
