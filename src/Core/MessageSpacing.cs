using System.Text;

namespace ClusterPanel.Core;

/// <summary>Puts a Chinese text together. A template cannot know whether its argument is a name, which needs spaces, or Chinese.</summary>
internal static class MessageSpacing
{
    /// <summary>The parts in a row, with Chinese separators. Only their ends change: they can be paths or output.</summary>
    public static string Concat(IEnumerable<string> parts)
    {
        var text = new StringBuilder();
        foreach (var part in parts.Select(WithWideSeparator))
        {
            var (end, rest) = (text.Length, part.TrimStart(' '));
            while (end > 0 && text[end - 1] == ' ')
            {
                end--;
            }

            if (end > 0 && rest.Length > 0 && Touch(text[end - 1], rest[0]))
            {
                text.Length = end;
                text.Append(rest);
            }
            else
            {
                text.Append(part);
            }
        }

        return text.ToString();
    }

    private static string WithWideSeparator(string part) =>
        part switch
        {
            ", " => "、",
            "," => "，",
            "; " => "；",
            [.. var name, ':', ' '] => name + "：",
            _ => part,
        };

    private static bool Touch(char left, char right) =>
        left == '”' || right == '“' || IsPunctuation(left) || IsPunctuation(right) || (IsHan(left) && IsHan(right));

    private static bool IsPunctuation(char character) => "，。：；、（）？".Contains(character, StringComparison.Ordinal);

    private static bool IsHan(char character) => character is >= '\u4e00' and <= '\u9fff';
}
