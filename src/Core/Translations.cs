using System.Globalization;

namespace ClusterPanel.Core;

/// <summary>The languages of messages.</summary>
public static class Translations
{
    /// <summary>Use this, not the name of the culture, which is zh-HANS without ICU.</summary>
    public const string ChineseTag = "zh-Hans";

    /// <summary>Simplified Chinese.</summary>
    public static CultureInfo Chinese { get; } = CultureInfo.GetCultureInfo(ChineseTag);

    /// <summary>The tags of all languages, as databases and API clients contain them.</summary>
    public static IReadOnlyList<string> Tags { get; } = ["en", ChineseTag];

    /// <summary>The language with this tag, or else English.</summary>
    public static CultureInfo Of(string tag) => tag == ChineseTag ? Chinese : CultureInfo.InvariantCulture;
}
