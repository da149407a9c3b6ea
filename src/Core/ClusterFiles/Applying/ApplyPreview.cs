using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>What a user approves: the whole difference, and the plan of its first change. The others are planned in their turn.</summary>
/// <param name="First">Null if there is no deployment to run, or if there is no plan before <see cref="Risks"/> are accepted.</param>
public sealed record ApplyPreview(FileComparison Comparison, PlanPreview? First)
{
    /// <summary>The warnings about joining and leaving hosts. A change with another one does not start.</summary>
    public IReadOnlyList<HostWarning> HostWarnings { get; init; } = [];

    /// <summary>All warnings, as far as the cluster's present state tells.</summary>
    public IReadOnlyList<Message> Warnings { get; init; } = [];

    /// <summary>What has yet to be accepted.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];

    /// <summary>A report for each change that drains nodes, as far as the cluster's present state tells.</summary>
    public IReadOnlyList<WhatIfReport> WhatIf { get; init; } = [];

    /// <summary>SHA-256 of the difference and of the first plan.</summary>
    public string Hash => HashOf(Comparison, First);

    internal static string HashOf(FileComparison comparison, PlanPreview? first)
    {
        var parts = comparison.Changes.SelectMany(c => new[] { c.Key, c.Difference }).Append($"{comparison.ClusterId} {first?.Hash}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))));
    }
}
