namespace ClusterPanel.Core.Access;

/// <summary>Selects entries of the audit log.</summary>
/// <param name="Take">The maximum number of entries.</param>
/// <param name="Before">Return only entries with a smaller number. Null returns the newest.</param>
/// <param name="Search">Text that the user, action, object, state, address or result contains, or null.</param>
/// <param name="Since">The earliest time, or null.</param>
/// <param name="Until">The first time that is too late, or null.</param>
public sealed record AuditQuery(
    int Take,
    long? Before = null,
    string? Search = null,
    DateTimeOffset? Since = null,
    DateTimeOffset? Until = null
)
{
    /// <summary>The exact action, or null.</summary>
    public string? Action { get; init; }

    /// <summary>The exact object, or null.</summary>
    public string? Target { get; init; }
}
