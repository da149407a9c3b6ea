namespace ClusterPanel.Web;

/// <summary>The user's choice between light and dark, in a cookie that <c>theme.js</c> writes. Null follows the system.</summary>
internal static class ThemeChoice
{
    public const string Dark = "dark";
    public const string Light = "light";

    public static string? Read(HttpRequest request) => request.Cookies["theme"] is { } theme and (Dark or Light) ? theme : null;
}
