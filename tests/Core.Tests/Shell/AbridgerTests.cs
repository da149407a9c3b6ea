using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class AbridgerTests
{
    [Fact]
    public void Show_RepeatedPassage_RefersToTheFirst() =>
        Assert.Equal(
            "==== one\na\nb\nc\nd\n\n==== two\nx\n>>>> 3 lines of one, from: b\ny\n",
            new Abridger().Show([("one", "a\nb\nc\nd"), ("two", "x\nb\nc\nd\ny")])
        );

    // Therefore no text can change without its golden file.
    [Fact]
    public void Show_AllGoldenTexts_LosesNothing()
    {
        var (abridger, restored) = (new Abridger(), new Dictionary<string, List<string>>());
        foreach (var (_, name, text) in GoldenTexts.All)
        {
            List<string> lines = [];
            restored.Add(name, lines);
            foreach (var line in abridger.Show([(name, text)]).Split('\n')[1..^1])
            {
                lines.AddRange([.. Expand(line, restored)]);
            }

            Assert.Equal(text.TrimEnd('\n'), string.Join('\n', lines));
        }
    }

    private static IEnumerable<string> Expand(string line, Dictionary<string, List<string>> texts)
    {
        if (Regex.Match(line, "^>>>> ([0-9]+) lines of (.+?), from: (.*)$") is { Success: true, Groups: var part })
        {
            return texts[part[2].Value].SkipWhile(l => l != part[3].Value).Take(int.Parse(part[1].Value, CultureInfo.InvariantCulture));
        }

        return line.Split(">>>> the same as ") is ["", var name] ? texts[name] : [line];
    }
}
