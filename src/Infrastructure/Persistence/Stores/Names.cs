using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Names in lists and messages.</summary>
internal static class Names
{
    private const int MaxShown = 3;

    /// <summary>The order of names. PostgreSQL's order depends on the locale of its server.</summary>
    public static StringComparer Order => StringComparer.OrdinalIgnoreCase;

    /// <summary>"h1, h2, h3 and 2 more".</summary>
    public static Message Some(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxShown)) + (names.Count > MaxShown ? StoreMessages.AndMore(names.Count - MaxShown) : "");
}
