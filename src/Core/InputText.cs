using System.Buffers;
using System.Globalization;
using System.Text;

namespace ClusterPanel.Core;

/// <summary>Rules for typed text that the panel stores, searches for or shows again.</summary>
public static class InputText
{
    private const int MaxShownLength = 64;

    /// <summary>True for text within the length limit that is not blank and has no hidden characters.</summary>
    public static bool IsName(string text, int maximumLength) =>
        text.Length <= maximumLength && !string.IsNullOrWhiteSpace(text) && IsPlain(text);

    /// <summary>
    /// True if the text has no hidden characters: no control characters (PostgreSQL rejects NUL, and a line break splits a line of a log),
    /// no unpaired surrogates, and nothing that changes the direction of the text after it.
    /// </summary>
    public static bool IsPlain(string text)
    {
        var rest = text.AsSpan();
        while (rest.Length > 0)
        {
            if (Rune.DecodeFromUtf16(rest, out var rune, out var used) != OperationStatus.Done || IsHidden(rune))
            {
                return false;
            }

            rest = rest[used..];
        }

        return true;
    }

    /// <summary>The beginning of the text, short enough for a message.</summary>
    public static string Shown(string? text) =>
        text is null ? ""
        : text.Length <= MaxShownLength ? text
        : text[..MaxShownLength] + "…";

    /// <summary>The known word that a misspelled one probably stands for, or null.</summary>
    internal static string? Similar(string word, IEnumerable<string> known)
    {
        return known.MaxBy(Likeness) is { } best && Likeness(best) >= 0.4 ? best : null;

        // Pairs of letters survive a missing, an additional and a wrong one.
        double Likeness(string other) => (double)Pairs(word).Intersect(Pairs(other)).Count() / Pairs(word).Union(Pairs(other)).Count();

        static IEnumerable<(char, char)> Pairs(string text) => $" {text}".ToLowerInvariant().Zip($"{text} ".ToLowerInvariant());
    }

    // Several scripts and emoji need the two joiners.
    private static bool IsHidden(Rune rune) =>
        rune.Value is not (0x200C or 0x200D)
        && Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator;
}
