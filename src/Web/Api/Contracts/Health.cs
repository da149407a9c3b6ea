namespace ClusterPanel.Web.Api.Contracts;

/// <summary>The health of a cluster.</summary>
/// <param name="Level">Healthy, Degraded, Down, or Unknown if the panel cannot see the cluster.</param>
/// <param name="ReadAt">When the masters were last checked; null if the cluster has not been read yet, or is not Ready.</param>
/// <param name="Findings">What is wrong, worst first.</param>
internal sealed record HealthReport(HealthLevel Level, DateTimeOffset? ReadAt, IReadOnlyList<HealthFinding> Findings);

/// <summary>One cause of trouble in a cluster.</summary>
/// <param name="Key">Stays the same while the cause lasts.</param>
/// <param name="Level">The health that it leads to. Healthy for a note.</param>
/// <param name="Text">What is wrong, and why.</param>
/// <param name="Code">Identifies the first sentence of the text, whatever its wording is.</param>
/// <param name="Remedy">The action that helps, or null.</param>
/// <param name="HostId">ID of the host that it is about, or null.</param>
/// <param name="DeploymentId">ID of the deployment that it is about, or null.</param>
internal sealed record HealthFinding(
    string Key,
    HealthLevel Level,
    string Text,
    string? Code,
    Remedy? Remedy,
    Guid? HostId,
    Guid? DeploymentId
);

/// <summary>How well a cluster works.</summary>
internal enum HealthLevel
{
    Unknown,
    Healthy,
    Degraded,
    Down,
}

/// <summary>The action that helps with a finding. Later versions can add values.</summary>
internal enum Remedy
{
    Replace,
    Remove,
    Repair,
    Clean,
    Diagnose,
    CheckAccess,
    RecoverEtcd,
    FreeSpace,
    RenewCertificates,
    OpenDeployment,
    Upgrade,
    Backups,
    Rebuild,
    RevertEdits,
    SpreadDns,
    SwitchOffFloatingIps,
    TestCluster,
    ExtendCas,
    Packages,
    Images,
    Harden,
    RestrictFirewalls,
}
