namespace ClusterPanel.Core.Clusters;

/// <summary>The audit log that each API server writes on its master.</summary>
public sealed record AuditLog
{
    /// <summary>The audit policy as YAML. Null selects the panel's.</summary>
    public string? Policy { get; init; }

    /// <summary>How long old files are kept.</summary>
    public int MaxAgeDays { get; init; } = 30;

    /// <summary>How many old files are kept.</summary>
    public int MaxBackups { get; init; } = 10;

    /// <summary>The size at which a new file begins.</summary>
    public int MaxSizeMiB { get; init; } = 100;
}
