namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A package to which a cluster can be upgraded.</summary>
/// <param name="PackageId">ID of the package.</param>
/// <param name="Version">Its Kubernetes version.</param>
/// <param name="Hops">IDs of the packages to send for this upgrade, in order. Empty if there is an obstacle.</param>
/// <param name="Obstacle">Why the cluster cannot be upgraded to it, or null.</param>
internal sealed record UpgradeTargetAnswer(Guid PackageId, string Version, IReadOnlyList<Guid> Hops, string? Obstacle);

/// <summary>Something that stops a change until you accept it.</summary>
/// <param name="Name">What to send in "accept".</param>
/// <param name="What">What was found.</param>
internal sealed record RiskAnswer(string Name, string What);

/// <summary>Something that is checked before an upgrade.</summary>
/// <param name="Key">Its key, such as "etcd-version".</param>
/// <param name="Title">What is checked.</param>
/// <param name="Verdict">Ok, Warning or Failed. Failed stops the upgrade.</param>
/// <param name="IsChecked">False if the check only runs later, or does not apply. Measured says which.</param>
/// <param name="Measured">What was found.</param>
/// <param name="Limit">The limit for it, or null.</param>
/// <param name="Why">Why the upgrade needs it.</param>
/// <param name="Fix">How to fix it, or null.</param>
/// <param name="Items">The hosts or objects concerned.</param>
/// <param name="Risks">The causes of a failure that you can accept. Empty if you cannot accept it.</param>
internal sealed record UpgradeGateAnswer(
    string Key,
    string Title,
    Verdict Verdict,
    bool IsChecked,
    string Measured,
    string? Limit,
    string Why,
    string? Fix,
    IReadOnlyList<string> Items,
    IReadOnlyList<RiskAnswer> Risks
)
{
    // The name of this type is that of its schema in the OpenAPI document.
    public static UpgradeGateAnswer Of(Core.Checks.Finding finding) =>
        new(
            finding.Check.Key,
            finding.Check.Title.English,
            finding.Verdict.ToContract(),
            finding.IsChecked,
            finding.Measured.English,
            finding.Limit?.English,
            finding.Check.Why.English,
            finding.Fix?.English,
            [.. finding.Items.Select(i => i.English)],
            [.. finding.Risks.Select(r => new RiskAnswer(r.Name, r.What.English))]
        );
}
