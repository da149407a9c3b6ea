namespace ClusterPanel.Web.Components.Pages;

/// <summary>A list that was typed or pasted into one field.</summary>
internal static class ListText
{
    private const StringSplitOptions Clean = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;

    public static string[] Lines(string? text) => (text ?? "").Split(['\n', '\r', '\uFEFF'], Clean);

    public static string[] Words(string? text) => [.. Lines(text).SelectMany(line => line.Split([' ', '\t', ',', ';'], Clean))];
}
