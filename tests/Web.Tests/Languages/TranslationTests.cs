using System.Text.Json;
using System.Text.RegularExpressions;

namespace ClusterPanel.Web.Tests.Languages;

/// <summary>Compares the texts of pages with <c>zh-Hans.json</c>.</summary>
public sealed partial class TranslationTests
{
    private static readonly Dictionary<string, string> Chinese = JsonSerializer.Deserialize<Dictionary<string, string>>(
        File.ReadAllText(Path.Combine(SourceTree.Root(), "src/Web/Languages/zh-Hans.json")),
        JsonSerializerOptions.Strict
    )!;

    private static readonly Dictionary<string, string> Code = SourceTree
        .Sources("Web")
        .Where(f => Path.GetExtension(f) != ".js" && Path.GetFileName(f) != "PageTexts.cs")
        .ToDictionary(f => Path.GetRelativePath(SourceTree.Root(), f), f => Comment().Replace(File.ReadAllText(f), ""));

    // The same in every language.
    private static readonly string[] Names =
    [
        .. "ClusterPanel Kubernetes Pod Service etcd kubelet containerd cgroup nftables metrics-server".Split(' '),
        .. "Docker Calico Flannel Apache-2.0 amd64 arm64 manifest.json English".Split(' '),
    ];

    private static IEnumerable<string> Keys =>
        Code.Values.SelectMany(c => Call().Matches(c)).Select(m => Regex.Unescape(string.Concat(m.Groups["part"].Captures)));

    [Fact]
    public void Texts_OfPages_AreAllTranslated() => None(Keys.Except(Chinese.Keys));

    [Fact]
    public void Translations_All_AreUsed() => None(Chinese.Keys.Except(Keys));

    [Fact]
    public void Translations_All_KeepPlaceholdersLinksAndCode() =>
        None(Chinese.Where(t => t.Value.Length == 0 || !Fixed(t.Key).SetEquals(Fixed(t.Value))).Select(t => t.Key));

    [Fact]
    public void Calls_All_BeginWithALiteral() => None(OutsideOfCalls(AnyCall(), "src/Web"));

    [Fact]
    public void Code_OfComponents_HasNoBareSentence() => None(OutsideOfCalls(Sentence(), "src/Web/Components"));

    [Fact]
    public void Markup_OfComponents_HasNoBareEnglish()
    {
        var texts = CompiledMarkup.Texts(typeof(Program).Assembly).ToList();

        Assert.Contains(texts, t => t.Text == "Calico");
        Assert.Contains(texts, t => t.Text == "URL");
        None(texts.Where(t => Word().Matches(t.Text).Any(w => !Names.Contains(w.Value))).Select(t => $"{t.Component}: {t.Text}"));
    }

    private static IEnumerable<string> OutsideOfCalls(Regex pattern, string folder) =>
        Code.Where(f => f.Key.StartsWith(folder, StringComparison.Ordinal))
            .SelectMany(f => pattern.Matches(Call().Replace(f.Value, "")), (f, m) => $"{f.Key}: {m}");

    private static HashSet<string> Fixed(string text) => [.. FixedPart().Matches(text).Select(m => m.Value)];

    // Assert.Empty would cut the list short.
    private static void None(IEnumerable<string> faults)
    {
        var lines = string.Join('\n', faults);
        Assert.True(lines.Length == 0, lines);
    }

    [GeneratedRegex(@"(?m)^\s*//.*|(?s:@\*.*?\*@)")]
    private static partial Regex Comment();

    [GeneratedRegex("""\b(T|Rich)\((\s*\+?\s*"(?<part>(\\.|[^"\\])*)")+\s*[,)]""")]
    private static partial Regex Call();

    [GeneratedRegex(@"\b(T|Rich)\(.*")]
    private static partial Regex AnyCall();

    // Neither C# in an attribute, nor a text for the panel's own log.
    [GeneratedRegex("""(?<!=|LoggerMessage.*|OperationException\(\$?)"(?!Kubernetes \{)[A-Z][a-z]+,? [a-z{].*|new\("[A-Z][a-z]+", .*""")]
    private static partial Regex Sentence();

    [GeneratedRegex(@"\{\d+(:(?!upper|lower)[^}]+)?|\}|\]\([^)]+\)|`[^`]+`")]
    private static partial Regex FixedPart();

    [GeneratedRegex(@"\w*([a-z]{2}|\b[A-Z][a-z]\b)([.-]?\w)*")]
    private static partial Regex Word();
}
