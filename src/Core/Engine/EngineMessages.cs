using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>What the panel says about deployments. A member's name is its key and stays when the text changes.</summary>
internal static class EngineMessages
{
    private static readonly MessageCatalog Texts = new(nameof(EngineMessages));

    public static Message DeploymentUnfinished(Deployment deployment) =>
        Texts.Get([deployment.Kind.Text(deployment.ClusterName), deployment.CreatedBy]);

    public static Message DeploymentStarted(Plan plan) => Texts.Get([plan.Title]);

    public static Message DeploymentResumed(Plan plan) => Texts.Get([plan.Title]);

    public static Message ApprovalMissing(MaintenanceWindow? window) =>
        window is null ? Texts.Get() : Texts.Variant("Window", [Times(window)]);

    public static Message WindowClosed(MaintenanceWindow window) => Texts.Get([Times(window)]);

    private static Message Times(MaintenanceWindow window)
    {
        var days = window.Days.Count == 7 ? [Texts.Variant("Daily")] : window.Days.OrderBy(d => ((int)d + 6) % 7).Select(Day);
        return Texts.Get([days, window.From, window.To, window.TimeZone]);
    }

    private static Message Day(DayOfWeek day) => Texts.Variant(day.ToString());

    public static Message TimeOfDayInvalid => Texts.Get();
    public static Message WindowDaysInvalid => Texts.Get();

    public static Message TimeZoneUnknown(string timeZone) => Texts.Get([InputText.Shown(timeZone)]);

    public static Message PackageNotRegistered => Texts.Get();

    public static Message MilestoneReached(ClusterSpec spec) => Texts.Get([spec.Name, spec.Version]);

    public static Message DeploymentNotSupported(Exception e) => Texts.Get([e.Reason]);

    public static Message StoredPlanEmpty => Texts.Get();

    public static Message PlanTooNew(Plan plan) => Texts.Get([plan.Format, Plan.CurrentFormat]);

    public static Message StepUnknown(string key) => Texts.Get([key]);

    public static Message ClusterMissing(Lease lease) => Texts.Get([lease.ClusterId, lease.DeploymentId]);

    public static Message LeaseTakenOver(Lease lease) => Texts.Get([lease.ClusterId, lease.Token]);

    public static Message HostNotInInventory(string hostName) => Texts.Get([hostName]);

    public static Message AttemptStarted(Stage stage, Attempt attempt, bool resumed)
    {
        var interrupted = resumed ? Texts.Variant("Resumed") : "";
        var number = attempt.Number > 1 ? Texts.Variant("Repeated", [attempt.Number]) : "";
        return Texts.Get([stage.Title, interrupted, number]);
    }

    public static Message CommandNotPlanned(Stage stage, string key, CommandKind kind) => Texts.Get([stage.Step, key, kind]);

    public static Message CommandOnOtherHost(PlannedCommand command, ClusterMember member) =>
        Texts.Get([command.Sentence, member.HostName]);

    public static Message CommandInBackground(Message command, DateTimeOffset since, TimeSpan timeout) =>
        Texts.Get([command, since, since + timeout]);

    public static Message CommandProgress(PlannedCommand command, string progress) => Texts.Get([command.Sentence, progress]);

    public static Message HostSawHigherToken(string? seen, long newest) => Texts.Get([seen ?? Texts.Variant("Unknown"), newest]);

    public static Message CommandOutput => Texts.Get();
    public static Message OutputTooLarge => Texts.Get();
    public static Message OutputMalformed => Texts.Get();

    public static Message FileTransferring(UploadProgress progress) =>
        Texts.Get([progress.Sent / 1048576, progress.Total / 1048576, 100 * progress.Sent / Math.Max(1, progress.Total)]);

    public static Message FileTransferringSlowly(Message progress, Message advice) => Texts.Get([progress, advice]);

    public static Message TransfersAreSlow(double bytesPerSecond, TimeSpan remaining) =>
        Texts.Get([bytesPerSecond * 8 / 1e6, (int)Math.Ceiling(remaining.TotalMinutes)]);

    public static Message FileSent(long bytes, TimeSpan duration) => Texts.Get([bytes / 1048576, duration.TotalSeconds]);

    public static Message FileAlreadySent => Texts.Get();

    public static Message FollowUnit(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message UnitOutput(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message FollowHeaderInvalid => Texts.Get();
    public static Message FollowOutputLength => Texts.Get();
    public static Message FollowErrorLength => Texts.Get();
    public static Message FollowExitCode => Texts.Get();

    public static Message FollowLengthWrong(int received, int announced) => Texts.Get([received, announced]);

    public static Message ReadUnitEnds(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message UnitEndsLength => Texts.Get();
    public static Message UnitEndsInvalid => Texts.Get();

    public static Message UnitRunsTooLong(BackgroundUnit unit, TimeSpan limit) => Texts.Get([unit.Name, limit.TotalMinutes]);

    public static Message HostRestarted => Texts.Get();
    public static Message ResultMissing => Texts.Get();
    public static Message CheckStartedCommands => Texts.Get();
    public static Message StartedCommands => Texts.Get();

    public static Message UnitFound(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message UnitFailed(int exitCode) => Texts.Get([exitCode]);

    public static Message UnitWithoutSuccess(BackgroundUnit unit, Message outcome) => Texts.Get([unit.Name, outcome]);

    public static Message UnitStopping(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message StopUnit(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message RemoveUnit(BackgroundUnit unit) => Texts.Get([unit.Name]);

    public static Message Waiting(Wait wait, DateTimeOffset since, Message reason) =>
        Texts.Get([wait.What, since, since + wait.Limit, reason, wait.LikelyCause]);

    public static Message StillWaiting(Message what, TimeSpan waited, Message? last) =>
        Texts.Get([what, waited.TotalSeconds, last is null ? Texts.Variant("NoOutput") : Texts.Variant("LastSeen", [last])]);

    public static Message EndOfCommand(PlannedCommand command) => Texts.Get([command.Sentence]);

    public static Message WaitedTooLong(Wait wait) => Texts.Get([wait.Limit.TotalSeconds, wait.What]);

    public static Message ConditionNotMet(Wait wait, Message reason) => Texts.Get([reason, wait.LikelyCause]);

    public static Message CheckFullDisks => Texts.Get();
    public static Message FullDisks => Texts.Get();
    public static Message FullDisksItems => Texts.Get();
    public static Message FullDisksPath => Texts.Get();

    public static Message DisksFull(IReadOnlyList<string> paths) => Texts.Get([paths]);

    public static Message DiskWasFull => Texts.Get();
    public static Message SystemdWentAway => Texts.Get();

    public static Message RetryPlanned(Message why, TimeSpan pause, BackOff backOff) =>
        Texts.Get([why, pause.TotalSeconds, backOff.Deadline]);

    public static Message Retrying(Message why, BackOff backOff, FailureKind kind) =>
        Texts.Get([why, backOff.Since, backOff.Deadline, LikelyCause(kind)]);

    private static Message LikelyCause(FailureKind kind) =>
        kind switch
        {
            FailureKind.Network => Texts.Variant("Network"),
            FailureKind.Busy => Texts.Variant("Busy"),
            _ => Texts.Variant("Disk"),
        };

    public static Message StepSucceeded(Stage stage) => Texts.Get([stage.Title]);

    public static Message StepSkipped(Stage stage, string by) => Texts.Get([stage.Title, by]);

    public static Message StepStopped(Stage stage, string by) => Texts.Get([stage.Title, by]);

    public static Message CommandsNotStopped(HostException e) => Texts.Get([e.Reason]);

    public static Message StepMayStillRun(Stage stage, ClusterMember member, HostException e) =>
        Texts.Get([stage.Title, member.HostName, e.Reason]);

    public static Message StepNotCleanedUp(Stage stage, ClusterMember member, HostException e) =>
        Texts.Get([stage.Title, member.HostName, e.Reason]);

    public static Message StepFailed(Stage stage, Message why) => Texts.Get([stage.Title, why]);

    public static Message InternalError(Exception e) => Texts.Get([e.Reason]);

    public static Message CollectEvidence => Texts.Get();
    public static Message EvidenceNotCollected => Texts.Get();

    /// <summary>A title that <c>evidence.sh</c> has printed.</summary>
    public static Message EvidenceTitle(string printed) =>
        printed.Split(' ') switch
        {
            ["journal", "of", var unit] => Texts.Variant("Journal", [unit]),
            ["log", "of", var container] => Texts.Variant("Log", [container]),
            ["containers"] => Texts.Variant("Containers"),
            ["pods"] => Texts.Variant("Pods"),
            ["memory", "and", "disks"] => Texts.Variant("Resources"),
            _ => printed,
        };

    public static Message StepFailedOnHost(Stage stage, StageHost host, Attempt failed) =>
        Texts.Get([stage.Title, host.Member.HostName, failed.Failure?.Message ?? Texts.Variant("NoDetails")]);

    public static Message HostsSkipped(IEnumerable<ClusterMember> members) => Texts.Get([members.Select(m => m.HostName)]);

    public static Message NodeRemains(ClusterMember member) => Texts.Get([member.HostName]);

    public static Message NodeCordoned(ClusterMember member) => Texts.Get([member.HostName]);

    public static Message DeploymentStopped(string by, IEnumerable<Message> notStopped) =>
        Message.Join(" ", [Texts.Get([by]), .. notStopped, Texts.Variant("Advice")]);

    public static Message DeploymentEnded(DeploymentStatus status, Message? reason) => End(status) + (reason is null ? "" : " " + reason);

    private static Message End(DeploymentStatus status) => Texts.Variant(status.ToString());

    public static Message TextShortened(string text, int length) => Texts.Get([text[..length], text.Length - length]);

    public static Message LinesOverLogSize(long omitted, long bytes) => LinesOmitted(omitted, Texts.Get([bytes / 1048576.0]));

    public static Message LinesOverLogLength(long omitted, int lines) => LinesOmitted(omitted, Texts.Get([lines]));

    public static Message LinesNotKeptByHost(long omitted, int bytes) => LinesOmitted(omitted, Texts.Get([bytes / 1048576]));

    private static Message LinesOmitted(long omitted, Message limit) => Texts.Get([omitted, limit]);

    public static Message LogStartInvalid => Texts.Get();

    public static Message LogLengthInvalid(int max) => Texts.Get([max]);

    public static Message LogFilterInvalid(int max) => Texts.Get([max]);

    public static Message Title(DeploymentKind kind) => Texts.Variant(kind.ToString());

    public static Message TitleWithCluster(DeploymentKind kind, string cluster) => Texts.Variant(kind.ToString(), [cluster]);

    public static Message SecretNotStored(string name) => Texts.Get([name]);

    public static Message StagesWaitForEachOther => Texts.Get();
}
