using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ClusterPanel.Core;
using ClusterPanel.Web.Languages;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

/// <summary>The compiler does not see templates, and no other test causes every error.</summary>
public sealed class CatalogTests
{
    private const string Translation = "zh-Hans.resx";

    // Text whose brackets are all closed again.
    private const string Balanced = @"(?>[^()\[\]]+|[(\[](?<open>)|[)\]](?<-open>))*(?(open)(?!))";

    // Fails if two have the same name, which would give them the same keys.
    private static readonly Dictionary<string, string> Files = Directory
        .EnumerateFiles(Path.Combine(Root(), "src"), "*Messages.cs", SearchOption.AllDirectories)
        .ToDictionary(f => Path.GetFileNameWithoutExtension(f));

    public static TheoryData<string> Catalogs => [.. Files.Keys];

    // No page shows the API's own messages.
    public static TheoryData<string> TranslatedCatalogs => [.. Files.Keys.Where(c => c != "ApiMessages")];

    [Theory]
    [MemberData(nameof(Catalogs))]
    public void Catalog_EveryMessage_HasATemplateThatShowsAllItsArguments(string catalog)
    {
        var templates = Templates(catalog, "resx").ToDictionary(t => t.Key, t => Placeholders(t.Value));
        var source = File.ReadAllText(Files[catalog]);
        var used =
            from member in Regex.Matches(source, @"static \S+ (\w+)(?:(?!\n    p).)*", RegexOptions.Singleline)
            from call in Regex.Matches(member.Value, $@"Texts\.(?=(Get|Variant)\(((?:[^()\[]|\(\))*)(?:\[({Balanced})\])?)")
            from name in Names(member.Groups[1].Value, call, templates.Keys)
            select $"{name} {string.Join(',', Enumerable.Range(0, CountArguments(call.Groups[3].Value)))}";

        Assert.Contains($"new(nameof({catalog}))", source, StringComparison.Ordinal);
        Assert.Equal(templates.Select(t => $"{t.Key} {t.Value}").Order(), used.Distinct().Order());
    }

    [Theory]
    [MemberData(nameof(TranslatedCatalogs))]
    public void Chinese_EveryCatalog_HasTheSameKeysAndPlaceholders(string catalog)
    {
        List<string> Keys(string extension) => [.. Templates(catalog, extension).Select(t => $"{t.Key} {Placeholders(t.Value)}")];

        Assert.Empty(Keys("resx").Except(Keys(Translation)));
        Assert.Empty(Keys(Translation).Except(Keys("resx")));
    }

    [Theory]
    [MemberData(nameof(TranslatedCatalogs))]
    public void Chinese_EveryMessage_IsShownAsTranslated(string catalog)
    {
        Assembly.Load($"ClusterPanel.{Path.GetRelativePath(Root(), Files[catalog]).Split(Path.DirectorySeparatorChar)[1]}");
        foreach (var (name, template) in Templates(catalog, Translation))
        {
            object[] arguments = [.. Enumerable.Range(0, CompositeFormat.Parse(template).MinimumArgumentCount).Select(i => $"A{i}")];

            var shown = new MessageCatalog(catalog).Get(arguments, name).In(Language.Chinese);

            Assert.Equal(string.Format(CultureInfo.InvariantCulture, template, arguments), shown);
        }
    }

    // The panel runs without ICU, and a process cannot switch.
    [Fact]
    public async Task Chinese_WithInvariantGlobalization_LoadsToo()
    {
        var test = $"*.{nameof(Chinese_EveryMessage_IsShownAsTranslated)}";
        var start = new ProcessStartInfo("dotnet", [typeof(CatalogTests).Assembly.Location, "-noColor", "-method", test])
        {
            RedirectStandardOutput = true,
            Environment =
            {
                ["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "1",
                ["DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY"] = "0",
            },
        };

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        Assert.True(output.Contains($"Total: {TranslatedCatalogs.Count}, Errors: 0, Failed: 0", StringComparison.Ordinal), output);
    }

    private static Dictionary<string, string> Templates(string catalog, string extension) =>
        XElement
            .Load(Path.ChangeExtension(Files[catalog], extension))
            .Elements("data")
            .ToDictionary(d => d.Attribute("name")!.Value, d => d.Value);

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
