using System.Text;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Compares two short texts line by line.</summary>
internal static class LineDiff
{
    /// <summary>
    /// All lines. A blank precedes those that both texts have, <c>-</c> those of the first text, and <c>+</c> those of the second one.
    /// </summary>
    public static string Of(string before, string after)
    {
        var (old, now) = (Lines(before), Lines(after));

        // The number of lines that the rests of both texts have in common.
        var common = new int[old.Length + 1, now.Length + 1];
        for (var i = old.Length - 1; i >= 0; i--)
        {
            for (var j = now.Length - 1; j >= 0; j--)
            {
                common[i, j] = old[i] == now[j] ? common[i + 1, j + 1] + 1 : Math.Max(common[i + 1, j], common[i, j + 1]);
            }
        }

        var diff = new StringBuilder();
        var (o, n) = (0, 0);
        while (o < old.Length || n < now.Length)
        {
            if (o < old.Length && n < now.Length && old[o] == now[n])
            {
                diff.Append(' ').Append(old[o++]).Append('\n');
                n++;
            }
            else if (n == now.Length || (o < old.Length && common[o + 1, n] >= common[o, n + 1]))
            {
                diff.Append('-').Append(old[o++]).Append('\n');
            }
            else
            {
                diff.Append('+').Append(now[n++]).Append('\n');
            }
        }

        return diff.ToString();
    }

    private static string[] Lines(string text) => text.Length == 0 ? [] : text.TrimEnd('\n').Split('\n');
}
