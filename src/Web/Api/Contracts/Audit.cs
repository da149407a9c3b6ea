namespace ClusterPanel.Web.Api.Contracts;

/// <summary>An entry of the audit log.</summary>
internal sealed record AuditEntry
{
    /// <summary>Number of the entry.</summary>
    public long Number { get; init; }

    /// <summary>When it was written.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Name of the user.</summary>
    public required string User { get; init; }

    /// <summary>Name of the token that was used, or null.</summary>
    public string? Token { get; init; }

    /// <summary>IP address that the request came from, or null.</summary>
    public string? From { get; init; }

    /// <summary>What was done, such as host.add.</summary>
    public required string Action { get; init; }

    /// <summary>What it was done to.</summary>
    public required string Target { get; init; }

    /// <summary>State before the change, or null.</summary>
    public string? Before { get; init; }

    /// <summary>State after the change, or null.</summary>
    public string? After { get; init; }

    /// <summary>Whether it was done, or why not.</summary>
    public required string Result { get; init; }
}
