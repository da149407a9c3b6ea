using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using MudBlazor;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>The text, icon and severity that a state is shown with.</summary>
public sealed record StatusStyle(string Text, string Icon, Severity Severity)
{
    private static readonly StatusStyle NotChecked = new("Not checked", Icons.Material.Outlined.RemoveCircleOutline, Severity.Normal);

    /// <summary>This state, which is neither good nor bad any more if its reading is outdated.</summary>
    public StatusStyle Past(bool isOld) => isOld ? new($"Last seen: {Text}", Icons.Material.Outlined.History, Severity.Normal) : this;

    public static StatusStyle Of(DeploymentStatus status) =>
        status switch
        {
            DeploymentStatus.Queued => new("Queued", Icons.Material.Outlined.Schedule, Severity.Normal),
            DeploymentStatus.Running => new("Running", Icons.Material.Outlined.PlayCircle, Severity.Info),
            DeploymentStatus.Succeeded => new("Succeeded", Icons.Material.Filled.CheckCircle, Severity.Success),
            DeploymentStatus.Failed => new("Failed", Icons.Material.Filled.Report, Severity.Error),
            DeploymentStatus.Canceled => new("Stopped", Icons.Material.Filled.StopCircle, Severity.Warning),
            DeploymentStatus.Interrupted => new("Interrupted", Icons.Material.Filled.Warning, Severity.Warning),
            DeploymentStatus.Waiting => new("Waiting", Icons.Material.Outlined.HourglassEmpty, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(ApplyStatus status) =>
        status switch
        {
            ApplyStatus.Running => Of(DeploymentStatus.Running),
            ApplyStatus.AwaitingApproval => Of(DeploymentStatus.Interrupted) with { Text = "Awaiting approval" },
            ApplyStatus.Stopped => Of(DeploymentStatus.Canceled),
            ApplyStatus.Succeeded => Of(DeploymentStatus.Succeeded),
            ApplyStatus.Canceled => Of(StepStatus.Skipped) with { Text = "Dropped" },
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(BuildStatus status) =>
        status switch
        {
            BuildStatus.Queued => Of(DeploymentStatus.Queued),
            BuildStatus.Fetching => Of(DeploymentStatus.Running) with { Text = "Downloading" },
            BuildStatus.Packing => Of(DeploymentStatus.Running) with { Text = "Packing and checking" },
            BuildStatus.Succeeded => Of(DeploymentStatus.Succeeded),
            BuildStatus.Failed => Of(DeploymentStatus.Failed),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(Delivery delivery) =>
        (delivery.Status, delivery.Problem) switch
        {
            (DeliveryStatus.Pending, null) => Of(DeploymentStatus.Queued),
            (DeliveryStatus.Pending, _) => Of(DeploymentStatus.Interrupted) with { Text = "Retrying" },
            (DeliveryStatus.Delivered, null) => Of(DeploymentStatus.Succeeded) with { Text = "Delivered" },
            (DeliveryStatus.Delivered, _) => Of(DeploymentStatus.Interrupted) with { Text = "Partly delivered" },
            _ => Of(DeploymentStatus.Failed),
        };

    public static StatusStyle Of(StepStatus status) =>
        status switch
        {
            StepStatus.Pending => new("Pending", Icons.Material.Outlined.RadioButtonUnchecked, Severity.Normal),
            StepStatus.Running => new("Running", Icons.Material.Outlined.PlayCircle, Severity.Info),
            StepStatus.Succeeded => new("Succeeded", Icons.Material.Filled.CheckCircle, Severity.Success),
            StepStatus.Skipped => new("Skipped", Icons.Material.Outlined.SkipNext, Severity.Normal),
            StepStatus.Failed => new("Failed", Icons.Material.Filled.Report, Severity.Error),
            StepStatus.Canceled => new("Stopped", Icons.Material.Filled.StopCircle, Severity.Warning),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(Verdict verdict) =>
        verdict switch
        {
            Verdict.Ok => new("Passed", Icons.Material.Filled.CheckCircle, Severity.Success),
            Verdict.Warning => new("Warning", Icons.Material.Filled.Warning, Severity.Warning),
            Verdict.Failed => new("Failed", Icons.Material.Filled.Report, Severity.Error),
            _ => throw new ArgumentOutOfRangeException(nameof(verdict)),
        };

    public static StatusStyle Of(Finding finding) => finding.IsChecked ? Of(finding.Verdict) : NotChecked;

    public static StatusStyle Of(HealthLevel level) =>
        level switch
        {
            HealthLevel.Healthy => new("Healthy", Icons.Material.Filled.CheckCircle, Severity.Success),
            HealthLevel.Degraded => new("Degraded", Icons.Material.Filled.Warning, Severity.Warning),
            HealthLevel.Down => new("Down", Icons.Material.Filled.Report, Severity.Error),
            HealthLevel.Unknown => new("Unknown", Icons.Material.Filled.Help, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(level)),
        };

    /// <summary>A running cluster has the style of its health, an incomplete one that of its newest deployment.</summary>
    public static StatusStyle Of(Cluster cluster, Deployment? newest, HealthLevel health) =>
        cluster.Status switch
        {
            ClusterStatus.Ready => Of(health),
            ClusterStatus.Creating when newest is { IsFinished: true } => Of(newest.Status) with { Text = "Incomplete" },
            ClusterStatus.Creating => new("Creating", Icons.Material.Outlined.PlayCircle, Severity.Info),
            ClusterStatus.Resetting when newest is { IsFinished: true } => Of(newest.Status) with { Text = "Reset incomplete" },
            ClusterStatus.Resetting => new("Resetting", Icons.Material.Outlined.PlayCircle, Severity.Info),
            ClusterStatus.Removed => new("Reset", Icons.Material.Outlined.RemoveCircleOutline, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(cluster)),
        };

    public static StatusStyle Of(NodeState node) =>
        node.Ready switch
        {
            true when node.Schedulable => new("Ready", Icons.Material.Filled.CheckCircle, Severity.Success),
            true => new("Ready, cordoned", Icons.Material.Filled.Block, Severity.Warning),
            false => new("Not ready", Icons.Material.Filled.Report, Severity.Error),
            null => new("Unknown", Icons.Material.Filled.Help, Severity.Warning),
        };

    public static StatusStyle Of(Host host) => Of(host.Condition);

    public static StatusStyle Of(HostCondition condition) =>
        condition switch
        {
            HostCondition.KeyChanged => new("Key changed", Icons.Material.Filled.GppBad, Severity.Error),
            HostCondition.KeyNotRead => new("No host key", Icons.Material.Filled.Warning, Severity.Warning),
            HostCondition.WaitsForApproval => new("Awaiting approval", Icons.Material.Outlined.Fingerprint, Severity.Warning),
            HostCondition.Failing => new("Failing", Icons.Material.Filled.Report, Severity.Error),
            HostCondition.NoFacts => new("Facts not read", Icons.Material.Outlined.RadioButtonUnchecked, Severity.Normal),
            HostCondition.Usable => new("Usable", Icons.Material.Filled.CheckCircle, Severity.Success),
            _ => throw new ArgumentOutOfRangeException(nameof(condition)),
        };
}
