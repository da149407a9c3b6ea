using System.Globalization;

namespace ClusterPanel.Web.Languages;

/// <summary>The language of a request: that of the cookie which <c>reader.js</c> writes, or else the browser's.</summary>
internal static class Language
{
    public static readonly CultureInfo Chinese = Core.Translations.Chinese;

    public static bool IsChinese => CultureInfo.CurrentUICulture.Name == Chinese.Name;

    // The framework's own middleware needs ICU to know that zh-CN is zh-Hans.
    public static CultureInfo Of(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .AcceptLanguage.Where(l => l.Quality is not 0)
            .OrderByDescending(l => l.Quality ?? 1)
            .Select(l => l.Value.Value)
            .Prepend(request.Cookies["language"])
            .Select(tag => tag?.Split('-')[0].ToLowerInvariant())
            .FirstOrDefault(language => language is "en" or "zh") == "zh"
            ? Chinese
            : CultureInfo.InvariantCulture;
}
