using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Languages;

/// <summary>
/// The texts of pages in the reader's language. A page contains its English text, which is also the key in <c>zh-Hans.json</c>. That is
/// no <c>.resx</c>, whose keys cannot differ only in case.
/// </summary>
public static partial class PageTexts
{
    private static readonly Lazy<Dictionary<string, string>> Chinese = new(() =>
    {
        using var file = typeof(PageTexts).Assembly.GetManifestResourceStream("zh-Hans.json")!;
        return JsonSerializer.Deserialize<Dictionary<string, string>>(file)!;
    });

    /// <summary>A plain text.</summary>
    /// <param name="english">A literal with placeholders. A word with two meanings names one after it: <c>Reset@@state</c>.</param>
    /// <param name="arguments">Values of the placeholders.</param>
    public static string T(string english, params object?[] arguments) => Fill(Translate(english), arguments);

    /// <summary>A text with <c>[links](/path)</c>, <c>`code`</c> or <c>**emphasis**</c>. In arguments, these are plain text.</summary>
    public static RenderFragment Rich(string english, params object?[] arguments) =>
        builder =>
        {
            foreach (Match part in Parts().Matches(Translate(english)))
            {
                if (part.Groups.Values.FirstOrDefault(g => g is { Success: true, Name: "a" or "code" or "strong" }) is not { } element)
                {
                    builder.AddContent(0, Fill(part.Value, arguments));
                    continue;
                }

                builder.OpenElement(1, element.Name);
                builder.AddAttribute(2, "href", element.Name == "a" ? Fill(part.Groups["href"].Value, arguments) : null);
                builder.AddContent(3, Fill(element.Value, arguments));
                builder.CloseElement();
            }
        };

    private static string Translate(string english) =>
        Language.IsChinese && Chinese.Value.TryGetValue(english, out var chinese) ? chinese : english.Split("@@")[0];

    // Messages among the arguments take their language from the culture.
    private static string Fill(string template, object?[] arguments) =>
        arguments.Length == 0
            ? template
            : string.Format(Language.IsChinese ? Language.Chinese : CultureInfo.InvariantCulture, template, arguments);

    [GeneratedRegex(@"\[(?<a>[^\]]+)\]\((?<href>[^)]+)\)|`(?<code>[^`]+)`|\*\*(?<strong>[^*]+)\*\*|.[^\[`*]*", RegexOptions.Singleline)]
    private static partial Regex Parts();
}
