using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>YAML for people. <see cref="ConfigurationText"/> writes each text on one line, with escapes that keep it from shells.</summary>
internal static partial class ShownYaml
{
    public static string Of(ConfigurationNode document) => LineWithEscapes().Replace(ConfigurationText.Write([document]), Unescape);

    private static string Unescape(Match line)
    {
        var start = line.Groups["start"].Value;
        var text = ConfigurationText.Read($"text: {line.Groups["text"].Value}")[0].Find("text")!.Value!;
        if (text.Any(c => char.IsControl(c) && c is not ('\n' or '\t')))
        {
            return line.Value;
        }

        if (!text.Contains('\n', StringComparison.Ordinal))
        {
            return $"{start}'{text.Replace("'", "''", StringComparison.Ordinal)}'";
        }

        var indent = new string(' ', line.Groups["indent"].Length + 2);
        return start + "|" + string.Concat(text.TrimEnd('\n').Split('\n').Select(part => $"\n{indent}{part}"));
    }

    [GeneratedRegex("""^(?<start>(?<indent>[ -]*)(?:[^"\n]*: )?)(?<text>"[^"\n\\]*\\[^"\n]*")$""", RegexOptions.Multiline)]
    private static partial Regex LineWithEscapes();
}
