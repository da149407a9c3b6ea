using System.Text.RegularExpressions;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed partial class SentenceTests
{
    // They look like sentences, but hosts print or run them.
    private static readonly string[] HostTexts =
    [
        // Errors of programs, which the panel recognizes.
        "No space left on device",
        "Reload daemon failed",
        "Connection reset by peer",
        "the pod's disruption budget",
        "more than one PodDisruptionBudget",
        // A name in the list of a host's firewalls.
        "firewalld at boot",
        // The end of an awk program, whose parts must stay on one line.
        "END { for (i = 1; i <= NR; i++) if (!(i in ours)) print line[i] }",
        // The beginning of a command, which several scripts complete.
        "get configmap kubeadm-config -o",
        // A command for the user, which is the same in every language.
        "clusterpanel package build",
        // The mark in the files of a firewall.
        "for the settings (",
    ];

    [Fact]
    public void Core_Sentences_AreInMessages()
    {
        var elsewhere = Sources("Core")
            .Where(f => !f.EndsWith("Messages.cs", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .SelectMany(Sentences)
            .ToList();

        Assert.True(elsewhere.Count == 0, $"Sentences belong in the *Messages.cs of their folder:\n{string.Join('\n', elsewhere)}");
    }

    // Three words in a string make a sentence. Raw strings contain scripts.
    private static IEnumerable<string> Sentences(string file)
    {
        var text = RawStringPattern().Replace(File.ReadAllText(file), m => new string('\n', m.Value.Count(c => c == '\n')));
        foreach (var (number, line) in text.Split('\n').Index())
        {
            if (line.TrimStart().StartsWith("//", StringComparison.Ordinal))
            {
                continue;
            }

            foreach (var literal in StringPattern().Matches(line).Select(m => m.Value).Where(s => SentencePattern().IsMatch(s)))
            {
                if (!HostTexts.Any(t => literal.Contains(t, StringComparison.Ordinal)))
                {
                    yield return $"{Path.GetRelativePath(Root(), file)}:{number + 1}: {literal}";
                }
            }
        }
    }

    [GeneratedRegex("""\$*"{3}[\s\S]*?"{3}""", RegexOptions.CultureInvariant)]
    private static partial Regex RawStringPattern();

    [GeneratedRegex(@"\$?""(?:[^""\\]|\\.)*""", RegexOptions.CultureInvariant)]
    private static partial Regex StringPattern();

    [GeneratedRegex("""(?:^|[ "(])[A-Za-z][a-z']*,? [a-z']+,? [a-z']{2,}\b""", RegexOptions.CultureInvariant)]
    private static partial Regex SentencePattern();
}
