using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>
/// Gives a parser what a host could return instead of valid output: real outputs with one to three changes. They are the same in every run,
/// so that a failure can be repeated by its number.
/// </summary>
public static partial class Mutations
{
    private const int Cases = 10_000;
    private const long MostAllocated = 64 * 1024 * 1024;
    private const int MostOfAResult = 2 * 1024 * 1024;

    private static readonly string[] Numbers =
    [
        "-1",
        "0",
        "1.5",
        "1e99",
        "1e400",
        "NaN",
        "Infinity",
        "2147483648",
        "9223372036854775807",
        "9223372036854775808",
        "18446744073709551615",
        "18446744073709551616",
        "99999999999999999999999999999999",
    ];

    private static readonly string[] Words =
    [
        "null",
        "\"\"",
        "[]",
        "{}",
        "true",
        "[null]",
        "\\ud800",
        "\0",
        "\u001b[2J",
        "\u202e",
        "\ud83d",
        "\ufffd",
        " ",
        "\n",
        "\r\n",
        "\"",
        "}",
        "]",
        "*a",
        "&a ",
        "- ",
        ": ",
        "../../etc/shadow",
        "exec:",
    ];

    /// <summary>Every changed output gives a result within limits or a <see cref="HostException"/>, with little memory.</summary>
    /// <param name="answers">Real outputs.</param>
    /// <param name="parse">The parser.</param>
    public static void Check(IReadOnlyList<string> answers, Func<string, object?> parse) => Check(answers, Change, parse, a => a);

    /// <summary>The same for bytes.</summary>
    public static void Check(IReadOnlyList<byte[]> answers, Func<byte[], object?> parse) =>
        Check(answers, Change, parse, Convert.ToHexString);

    private static void Check<T>(IReadOnlyList<T> answers, Func<Random, T, T> change, Func<T, object?> parse, Func<T, string> show)
    {
        foreach (var answer in answers)
        {
            // The unchanged output must be valid.
            Assert.NotNull(parse(answer));
        }

        var (read, longest) = (0, 0.0);
        for (var number = 0; number < Cases; number++)
        {
            var random = new Random(number);
            var answer = answers[random.Next(answers.Count)];
            for (var i = random.Next(3); i >= 0; i--)
            {
                answer = change(random, answer);
            }

            var (before, begun) = (GC.GetAllocatedBytesForCurrentThread(), Stopwatch.GetTimestamp());
            try
            {
                var result = JsonSerializer.Serialize(parse(answer));
                Assert.True(result.Length <= MostOfAResult, "the result is without a limit");
                read++;
            }
            catch (HostException e)
            {
                Assert.True(e.Message.Length < 1000, "the message is without a limit");
            }
            catch (Exception e)
            {
                var text = show(answer);
                Assert.Fail($"Case {number}: {e.GetType().Name}: {e.Message}\n{e.StackTrace}\n{text[..Math.Min(text.Length, 3000)]}");
            }

            Assert.True(
                GC.GetAllocatedBytesForCurrentThread() - before < MostAllocated,
                $"Case {number} took {GC.GetAllocatedBytesForCurrentThread() - before} bytes"
            );
            longest = Math.Max(longest, Stopwatch.GetElapsedTime(begun).TotalSeconds);
        }

        Durations.Record("a damaged output is parsed", longest);

        // Otherwise the changes are so coarse that no parser gets beyond its first line.
        Assert.InRange(read, Cases / 100, Cases);
    }

    private static string Change(Random random, string text)
    {
        var at = random.Next(text.Length + 1);
        var length = random.Next(Math.Min(text.Length - at, 40) + 1);
        switch (random.Next(10))
        {
            case 0 or 1 or 2 when Digits().Matches(text) is { Count: > 0 } numbers:
                var number = numbers[random.Next(numbers.Count)];
                return text[..number.Index] + Numbers[random.Next(Numbers.Length)] + text[(number.Index + number.Length)..];
            case 3:
                return text.Remove(at, length);
            case 4:
                return text.Insert(at, text.Substring(at, length));
            case 5:
                // A line, or a member of an object, twice.
                var separator = text.Contains(",\"", StringComparison.Ordinal) ? ',' : '\n';
                var parts = text.Split(separator).ToList();
                var part = random.Next(parts.Count);
                parts.Insert(random.Next(parts.Count + 1), parts[part]);
                return string.Join(separator, parts);
            case 6 when random.Next(100) == 0:
                return text.Insert(at, new StringBuilder().Insert(0, "[{\n a"[random.Next(5)].ToString(), 100_000).ToString());
            case 6 when random.Next(100) == 0:
                return new StringBuilder().Insert(0, text + "\n", 1 + 500_000 / (text.Length + 1)).ToString();
            case 7:
                return text[..at];
            case 8:
                return text.Remove(at, length).Insert(at, Words[random.Next(Words.Length)]);
            default:
                return text.Insert(at, ((char)random.Next(0x2100)).ToString(CultureInfo.InvariantCulture));
        }
    }

    private static byte[] Change(Random random, byte[] bytes)
    {
        if (bytes.Length == 0)
        {
            return [(byte)random.Next(256)];
        }

        var changed = bytes.ToList();
        var at = random.Next(bytes.Length);
        switch (random.Next(6))
        {
            case 0:
                return bytes[..at];
            case 1:
                changed.InsertRange(at, bytes[at..Math.Min(bytes.Length, at + random.Next(600))]);
                break;
            case 2:
                changed.RemoveRange(at, Math.Min(bytes.Length - at, random.Next(600)));
                break;
            case 3:
                changed[at] = (byte)"0 \n\xff-9"[random.Next(6)];
                break;
            default:
                changed[at] = (byte)random.Next(256);
                break;
        }

        return [.. changed];
    }

    [GeneratedRegex("[0-9]+", RegexOptions.CultureInvariant)]
    private static partial Regex Digits();
}
