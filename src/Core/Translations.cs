using System.Globalization;

namespace ClusterPanel.Core;

/// <summary>The languages of messages.</summary>
public static class Translations
{
    /// <summary>Simplified Chinese.</summary>
    public static CultureInfo Chinese { get; } = CultureInfo.GetCultureInfo("zh-Hans");

    /// <summary>The tags of all languages, as databases and API clients contain them.</summary>
    public static IReadOnlyList<string> Tags { get; } = ["en", Chinese.Name];

    /// <summary>The language with this tag, or else English.</summary>
    public static CultureInfo Of(string tag) => tag == Chinese.Name ? Chinese : CultureInfo.InvariantCulture;
}
