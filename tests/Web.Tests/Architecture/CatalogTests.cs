using System.Text.RegularExpressions;
using System.Xml.Linq;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

/// <summary>The compiler does not see templates, and no other test causes every error.</summary>
public sealed class CatalogTests
{
    // Text whose brackets are all closed again.
    private const string Balanced = @"(?>[^()\[\]]+|[(\[](?<open>)|[)\]](?<-open>))*(?(open)(?!))";

    // Fails if two have the same name, which would give them the same keys.
    private static readonly Dictionary<string, string> Files = Directory
        .EnumerateFiles(Path.Combine(Root(), "src"), "*Messages.cs", SearchOption.AllDirectories)
        .ToDictionary(f => Path.GetFileNameWithoutExtension(f));

    public static TheoryData<string> Catalogs => [.. Files.Keys];

    [Theory]
    [MemberData(nameof(Catalogs))]
    public void Catalog_EveryMessage_HasATemplateThatShowsAllItsArguments(string catalog)
    {
        var templates = XElement
            .Load(Path.ChangeExtension(Files[catalog], "resx"))
            .Elements("data")
            .ToDictionary(d => d.Attribute("name")!.Value, d => Placeholders(d.Value));
        var source = File.ReadAllText(Files[catalog]);
        var used =
            from member in Regex.Matches(source, @"static \S+ (\w+)(?:(?!\n    p).)*", RegexOptions.Singleline)
            from call in Regex.Matches(member.Value, $@"Texts\.(?=(Get|Variant)\(((?:[^()\[]|\(\))*)(?:\[({Balanced})\])?)")
            from name in Names(member.Groups[1].Value, call, templates.Keys)
            select $"{name} {string.Join(',', Enumerable.Range(0, CountArguments(call.Groups[3].Value)))}";

        Assert.Contains($"new(nameof({catalog}))", source, StringComparison.Ordinal);
        Assert.Equal(templates.Select(t => $"{t.Key} {t.Value}").Order(), used.Distinct().Order());
    }

    private static string Placeholders(string template) =>
        string.Join(',', Regex.Matches(template, @"\{([0-9]+)").Select(m => int.Parse(m.Groups[1].Value, null)).Distinct().Order());

    // A variant that is named after a value of an enum has no name in the source.
    private static IEnumerable<string> Names(string member, Match call, IEnumerable<string> templates) =>
        call.Groups[1].Value == "Get" ? [member]
        : Regex.Matches(call.Groups[2].Value, "\"(\\w+)\"") is { Count: > 0 } named ? named.Select(m => $"{member}.{m.Groups[1]}")
        : templates.Where(t => t.StartsWith($"{member}.", StringComparison.Ordinal));

    private static int CountArguments(string list) =>
        Regex.Replace(list, $@"""[^""]*""|{{[^}}]*}}|[(\[]{Balanced}[)\]]", "x").Split(',').Count(a => !string.IsNullOrWhiteSpace(a));
}
