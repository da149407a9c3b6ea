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
    private static StatusStyle NotChecked => new(T("Not checked"), Icons.Material.Outlined.RemoveCircleOutline, Severity.Normal);

    /// <summary>This state, which is neither good nor bad any more if its reading is outdated.</summary>
    public StatusStyle Past(bool isOld) => isOld ? new(T("Last seen: {0}", Text), Icons.Material.Outlined.History, Severity.Normal) : this;

    public static StatusStyle Of(DeploymentStatus status) =>
        status switch
        {
            DeploymentStatus.Queued => new(T("Queued"), Icons.Material.Outlined.Schedule, Severity.Normal),
            DeploymentStatus.Running => new(T("Running"), Icons.Material.Outlined.PlayCircle, Severity.Info),
            DeploymentStatus.Succeeded => new(T("Succeeded"), Icons.Material.Filled.CheckCircle, Severity.Success),
            DeploymentStatus.Failed => new(T("Failed"), Icons.Material.Filled.Report, Severity.Error),
            DeploymentStatus.Canceled => new(T("Stopped"), Icons.Material.Filled.StopCircle, Severity.Warning),
            DeploymentStatus.Interrupted => new(T("Interrupted"), Icons.Material.Filled.Warning, Severity.Warning),
            DeploymentStatus.Waiting => new(T("Waiting"), Icons.Material.Outlined.HourglassEmpty, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(ApplyStatus status) =>
        status switch
        {
            ApplyStatus.Running => Of(DeploymentStatus.Running),
            ApplyStatus.AwaitingApproval => Of(DeploymentStatus.Interrupted) with { Text = T("Awaiting approval") },
            ApplyStatus.Stopped => Of(DeploymentStatus.Canceled),
            ApplyStatus.Succeeded => Of(DeploymentStatus.Succeeded),
            ApplyStatus.Canceled => Of(StepStatus.Skipped) with { Text = T("Dropped") },
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(BuildStatus status) =>
        status switch
        {
            BuildStatus.Queued => Of(DeploymentStatus.Queued),
            BuildStatus.Fetching => Of(DeploymentStatus.Running) with { Text = T("Downloading") },
            BuildStatus.Packing => Of(DeploymentStatus.Running) with { Text = T("Packing and checking") },
            BuildStatus.Succeeded => Of(DeploymentStatus.Succeeded),
            BuildStatus.Failed => Of(DeploymentStatus.Failed),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(Delivery delivery) =>
        (delivery.Status, delivery.Problem) switch
        {
            (DeliveryStatus.Pending, null) => Of(DeploymentStatus.Queued),
            (DeliveryStatus.Pending, _) => Of(DeploymentStatus.Interrupted) with { Text = T("Retrying") },
            (DeliveryStatus.Delivered, null) => Of(DeploymentStatus.Succeeded) with { Text = T("Delivered") },
            (DeliveryStatus.Delivered, _) => Of(DeploymentStatus.Interrupted) with { Text = T("Partly delivered") },
            _ => Of(DeploymentStatus.Failed),
        };

    public static StatusStyle Of(StepStatus status) =>
        status switch
        {
            StepStatus.Pending => new(T("Pending"), Icons.Material.Outlined.RadioButtonUnchecked, Severity.Normal),
            StepStatus.Running => new(T("Running"), Icons.Material.Outlined.PlayCircle, Severity.Info),
            StepStatus.Succeeded => new(T("Succeeded"), Icons.Material.Filled.CheckCircle, Severity.Success),
            StepStatus.Skipped => new(T("Skipped"), Icons.Material.Outlined.SkipNext, Severity.Normal),
            StepStatus.Failed => new(T("Failed"), Icons.Material.Filled.Report, Severity.Error),
            StepStatus.Canceled => new(T("Stopped"), Icons.Material.Filled.StopCircle, Severity.Warning),
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StatusStyle Of(Verdict verdict) =>
        verdict switch
        {
            Verdict.Ok => new(T("Passed"), Icons.Material.Filled.CheckCircle, Severity.Success),
            Verdict.Warning => new(T("Warning"), Icons.Material.Filled.Warning, Severity.Warning),
            Verdict.Failed => new(T("Failed"), Icons.Material.Filled.Report, Severity.Error),
            _ => throw new ArgumentOutOfRangeException(nameof(verdict)),
        };

    public static StatusStyle Of(Finding finding) => finding.IsChecked ? Of(finding.Verdict) : NotChecked;

    public static StatusStyle Of(HealthLevel level) =>
        level switch
        {
            HealthLevel.Healthy => new(T("Healthy"), Icons.Material.Filled.CheckCircle, Severity.Success),
            HealthLevel.Degraded => new(T("Degraded"), Icons.Material.Filled.Warning, Severity.Warning),
            HealthLevel.Down => new(T("Down"), Icons.Material.Filled.Report, Severity.Error),
            HealthLevel.Unknown => new(T("Unknown"), Icons.Material.Filled.Help, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(level)),
        };

    public static StatusStyle PlannedOutage => new(T("Planned outage"), Icons.Material.Outlined.Construction, Severity.Info);

    /// <summary>A cluster whose API a deployment has taken down raises no alarm, but is not green.</summary>
    public static StatusStyle Of(HealthLevel level, IEnumerable<HealthFinding> findings) =>
        HealthFinding.IsPlannedOutage(level, findings) ? PlannedOutage : Of(level);

    /// <summary>A running cluster has the style of its health, an incomplete one that of its newest deployment.</summary>
    public static StatusStyle Of(Cluster cluster, Deployment? newest, HealthReport health) =>
        cluster.Status switch
        {
            ClusterStatus.Ready => Of(health.Level, health.Findings),
            ClusterStatus.Creating when newest is { IsFinished: true } => Of(newest.Status) with { Text = T("Incomplete") },
            ClusterStatus.Creating => new(T("Creating"), Icons.Material.Outlined.PlayCircle, Severity.Info),
            ClusterStatus.Resetting when newest is { IsFinished: true } => Of(newest.Status) with { Text = T("Reset incomplete") },
            ClusterStatus.Resetting => new(T("Resetting"), Icons.Material.Outlined.PlayCircle, Severity.Info),
            ClusterStatus.Removed => new(T("Reset@@state"), Icons.Material.Outlined.RemoveCircleOutline, Severity.Normal),
            _ => throw new ArgumentOutOfRangeException(nameof(cluster)),
        };

    public static StatusStyle Of(NodeState node) =>
        node.Ready switch
        {
            true when node.Schedulable => new(T("Ready"), Icons.Material.Filled.CheckCircle, Severity.Success),
            true => new(T("Ready, cordoned"), Icons.Material.Filled.Block, Severity.Warning),
            false => new(T("Not ready"), Icons.Material.Filled.Report, Severity.Error),
            null => new(T("Unknown"), Icons.Material.Filled.Help, Severity.Warning),
        };

    public static StatusStyle Of(Host host) => Of(host.Condition);

    public static StatusStyle Of(HostCondition condition) =>
        condition switch
        {
            HostCondition.KeyChanged => new(T("Key changed"), Icons.Material.Filled.GppBad, Severity.Error),
            HostCondition.KeyNotRead => new(T("No host key"), Icons.Material.Filled.Warning, Severity.Warning),
            HostCondition.WaitsForApproval => new(T("Awaiting approval"), Icons.Material.Outlined.Fingerprint, Severity.Warning),
            HostCondition.Failing => new(T("Failing"), Icons.Material.Filled.Report, Severity.Error),
            HostCondition.NoFacts => new(T("Facts not read"), Icons.Material.Outlined.RadioButtonUnchecked, Severity.Normal),
            HostCondition.Usable => new(T("Usable"), Icons.Material.Filled.CheckCircle, Severity.Success),
            _ => throw new ArgumentOutOfRangeException(nameof(condition)),
        };
}
