using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>What the panel says about deployments. A member's name is its key and stays when the text changes.</summary>
internal static class EngineMessages
{
    public static string DeploymentUnfinished(Deployment deployment) =>
        $"{deployment.Kind.Text(deployment.ClusterName)}, started by {deployment.CreatedBy}, is not finished. Wait for it, or stop it.";

    public static string DeploymentStarted(Plan plan, Lease lease) =>
        string.Create(CultureInfo.InvariantCulture, $"{plan.Title}: started by {lease.Owner} with token {lease.Token}.");

    public static string DeploymentResumed(Plan plan, Lease lease) =>
        string.Create(CultureInfo.InvariantCulture, $"{plan.Title}: resumed by {lease.Owner} with token {lease.Token}.");

    public static string ApprovalMissing(MaintenanceWindow? window) =>
        "Waits for the approval of another user" + (window is null ? "." : $", then for its maintenance window: {Times(window)}.");

    public static string WindowClosed(MaintenanceWindow window) => $"Waits for its maintenance window: {Times(window)}.";

    private static string Times(MaintenanceWindow window)
    {
        var days = window.Days.Count == 7 ? "every day" : string.Join(", ", window.Days.OrderBy(d => ((int)d + 6) % 7));
        return string.Create(CultureInfo.InvariantCulture, $"{days}, {window.From:HH:mm} to {window.To:HH:mm} ({window.TimeZone})");
    }

    public const string TimeOfDayInvalid = "Enter when the maintenance window opens and closes as hours and minutes, such as 22:00.";

    public const string WindowDaysInvalid = "Choose the days on which the maintenance window opens, each once.";

    public static string TimeZoneUnknown(string timeZone) =>
        $"\"{InputText.Shown(timeZone)}\" is not a time zone that the panel's server knows. Use a name such as Europe/Berlin, or UTC.";

    public const string PackageNotRegistered = "The package that this cluster was created from is no longer registered. Register it again.";

    public static string MilestoneReached(ClusterSpec spec) => $"Cluster {spec.Name} has reached Kubernetes {spec.Version}.";

    public static string DeploymentNotSupported(Exception e) => $"This version of the panel cannot continue the deployment: {e.Message}";

    public const string StoredPlanEmpty = "The stored plan is empty.";

    public static string StepUnknown(string key) => $"This version of the panel does not know the step \"{key}\" of the stored plan.";

    public static string ClusterMissing(Lease lease) => $"Cluster {lease.ClusterId} of deployment {lease.DeploymentId} no longer exists.";

    public static string LeaseTakenOver(Lease lease) =>
        string.Create(CultureInfo.InvariantCulture, $"The lease of cluster {lease.ClusterId} with token {lease.Token} was taken over.");

    public static string HostNotInInventory(string hostName) =>
        $"{hostName} is no longer in the inventory. Add it again and approve its key.";

    public static string AttemptStarted(Stage stage, Attempt attempt, bool resumed)
    {
        var interrupted = resumed ? ": continues after an interruption" : "";
        var number = attempt.Number > 1 ? string.Create(CultureInfo.InvariantCulture, $" (attempt {attempt.Number})") : "";
        return $"{stage.Title}{interrupted}{number}.";
    }

    public static string CommandNotPlanned(Stage stage, string key, CommandKind kind) =>
        $"Step {stage.Step} wanted to run \"{key}\" ({kind}), which is not in the plan.";

    public static string CommandOnOtherHost(PlannedCommand command, ClusterMember member) => $"{command.Sentence} (on {member.HostName})";

    public static string CommandInBackground(string command, DateTimeOffset since, TimeSpan timeout) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{command}: runs on the host since {since:HH:mm:ss}, until {since + timeout:HH:mm:ss} UTC at the latest."
        );

    public static string CommandProgress(PlannedCommand command, string progress) => $"{command.Sentence}: {progress}";

    public static string HostSawHigherToken(string? seen, long newest) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"it has seen a writer with token {seen ?? "(not reported)"}, and the newest in the panel's database is {newest}. "
                + $"After a restore of the database its tokens must be raised (UPDATE \"ClusterLeases\" SET \"Token\" = \"Token\" + 1000, "
                + $"see docs/backup-and-restore.md); then press Retry. "
                + $"Otherwise check for a second panel on a copy of this database, or do not trust this host"
        );

    public const string CommandOutput = "The output";
    public const string OutputTooLarge = "the output is larger than the panel's limit";
    public const string OutputMalformed = "the output has an unexpected format";

    public static string FileTransferring(UploadProgress progress) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Sending: {progress.Sent / 1048576} of {progress.Total / 1048576} MiB ({100 * progress.Sent / Math.Max(1, progress.Total)} %)"
        );

    public static string FileSent(long bytes, TimeSpan duration) =>
        string.Create(CultureInfo.InvariantCulture, $"Sent {bytes / 1048576} MiB in {duration.TotalSeconds:0.0} s; SHA-256 verified.");

    public const string FileAlreadySent = "Already up to date: the host has a file with the same SHA-256.";

    public static string FollowUnit(BackgroundUnit unit) => $"Follow {unit.Name}";

    public static string UnitOutput(BackgroundUnit unit) => $"The output of {unit.Name}";

    public const string FollowHeaderInvalid = "its first line is not a state and three numbers.";
    public const string FollowOutputLength = "the length of its output";
    public const string FollowErrorLength = "the length of its errors";
    public const string FollowExitCode = "its exit code";

    public static string FollowLengthWrong(int received, int announced) =>
        string.Create(CultureInfo.InvariantCulture, $"{received} bytes follow, not {announced}.");

    public static string ReadUnitEnds(BackgroundUnit unit) => $"Read the end of {unit.Name}";

    public const string UnitEndsLength = "a length";
    public const string UnitEndsInvalid = "it is not the ends of two streams.";

    public static string UnitRunsTooLong(BackgroundUnit unit, TimeSpan limit) =>
        string.Create(CultureInfo.InvariantCulture, $"{unit.Name} still runs after {limit.TotalMinutes:0} minutes");

    public const string HostRestarted = "the host restarted while it ran; its outcome is unknown.";
    public const string ResultMissing = "it was stopped by something else, or could not record its result; its outcome is unknown.";

    public const string CheckStartedCommands = "Check for commands started earlier";
    public const string StartedCommands = "The list of commands started earlier";

    public static string UnitFound(BackgroundUnit unit) => $"Found {unit.Name}, started earlier. Following it.";

    public static string UnitFailed(int exitCode) =>
        string.Create(CultureInfo.InvariantCulture, $"it failed in the meantime with exit code {exitCode}.");

    public static string UnitWithoutSuccess(BackgroundUnit unit, string outcome) => $"{unit.Name}: {outcome} Checking what it did.";

    public static string UnitStopping(BackgroundUnit unit) => $"Stopping {unit.Name}.";

    public static string StopUnit(BackgroundUnit unit) => $"Stop {unit.Name}";

    public static string RemoveUnit(BackgroundUnit unit) => $"Remove {unit.Name}";

    public static string Waiting(Wait wait, DateTimeOffset since, string reason) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Waiting for {wait.What} since {since:HH:mm:ss}, until {since + wait.Limit:HH:mm:ss} UTC: {reason}. "
                + $"Likely cause: {wait.LikelyCause}."
        );

    public static string StillWaiting(string what, TimeSpan waited, string? last) =>
        string.Create(CultureInfo.InvariantCulture, $"Still waiting for {what} after {waited.TotalSeconds:0} s. ")
        + (last is null ? "No output yet." : $"Last seen: {last}");

    public static string EndOfCommand(PlannedCommand command) => $"the end of \"{command.Sentence}\"";

    public static string WaitedTooLong(Wait wait) =>
        string.Create(CultureInfo.InvariantCulture, $"Waited {wait.Limit.TotalSeconds:0} s for {wait.What}");

    public static string ConditionNotMet(Wait wait, string reason) => $"{reason}. Likely cause: {wait.LikelyCause}";

    public const string CheckFullDisks = "Check for full disks";
    public const string FullDisks = "The list of full disks";
    public const string FullDisksItems = "the list";
    public const string FullDisksPath = "a path";

    public static string DisksFull(IReadOnlyList<string> paths) => $"The disk at {string.Join(", ", paths)} is full.";

    public const string DiskWasFull = "A disk was full a moment ago.";
    public const string SystemdWentAway = "The host or its systemd may be restarting.";

    public static string RetryPlanned(string why, TimeSpan pause, BackOff backOff) =>
        string.Create(CultureInfo.InvariantCulture, $"{why} Retrying in {pause.TotalSeconds:0} s, until {backOff.Deadline:HH:mm:ss} UTC.");

    public static string Retrying(string why, BackOff backOff, FailureKind kind) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{why} Retrying since {backOff.Since:HH:mm:ss}, until {backOff.Deadline:HH:mm:ss} UTC. Likely cause: {LikelyCause(kind)}."
        );

    private static string LikelyCause(FailureKind kind) =>
        kind switch
        {
            FailureKind.Network => "the host is powered off or restarting, the network is down, or another required master is unreachable",
            FailureKind.Busy => "a previous command still runs on the host, or its disk is full",
            _ => "the disk is full",
        };

    public static string StepSucceeded(Stage stage) => $"{stage.Title}: done.";

    public static string StepSkipped(Stage stage, string by) =>
        $"{stage.Title}: skipped by {by}. Commands that still run there are not stopped.";

    public static string StepStopped(Stage stage, string by) => $"{stage.Title}: stopped by {by}.";

    public static string CommandsNotStopped(HostException e) => $"Could not be stopped on the host: {e.Message}";

    public static string StepMayStillRun(Stage stage, ClusterMember member, HostException e) =>
        $"{stage.Title} may still run on {member.HostName}: {e.Message}";

    public static string StepFailed(Stage stage, string why) => $"{stage.Title}: failed. {why}";

    public static string InternalError(Exception e) => $"Internal error of the panel: {e.Message}";

    public const string CollectEvidence = "Collect evidence";
    public const string EvidenceNotCollected = "Evidence could not be collected";

    public static string StepFailedOnHost(Stage stage, StageHost host, Attempt failed) =>
        $"{stage.Title} failed on {host.Member.HostName}: {failed.Failure?.Message ?? "No details are available."}";

    public static string HostsSkipped(IEnumerable<ClusterMember> members) =>
        $"Skipped: {string.Join(", ", members.Select(m => m.HostName))}.";

    public static string NodeRemains(ClusterMember member) =>
        $"{member.HostName} is still a node. If its drain had started, it is cordoned.";

    public static string NodeCordoned(ClusterMember member) =>
        $"{member.HostName} can still be cordoned: uncordon it on the cluster's page when it can run pods again.";

    public static string DeploymentStopped(string by, IEnumerable<string> notStopped) =>
        string.Join(' ', [$"Stopped by {by}.", .. notStopped, "Use Resume to continue."]);

    public static string DeploymentEnded(DeploymentStatus status, string? reason) => End(status) + (reason is null ? "" : " " + reason);

    private static string End(DeploymentStatus status) =>
        status switch
        {
            DeploymentStatus.Waiting => "The deployment pauses.",
            DeploymentStatus.Canceled => "The deployment has ended.",
            _ => $"The deployment has ended: {status}.",
        };

    public static string TextShortened(string text, int length) =>
        string.Create(CultureInfo.InvariantCulture, $"{text.AsSpan(0, length)} … ({text.Length - length} more characters)");

    public static string LinesOverLogSize(long omitted, long bytes) =>
        LinesOmitted(
            omitted,
            string.Create(CultureInfo.InvariantCulture, $"{bytes / 1048576.0:0.#} MiB (setting Log:MaxMebibytesPerCommand)")
        );

    public static string LinesOverLogLength(long omitted, int lines) =>
        LinesOmitted(omitted, string.Create(CultureInfo.InvariantCulture, $"{lines} lines"));

    public static string LinesNotKeptByHost(long omitted, int bytes) =>
        LinesOmitted(omitted, string.Create(CultureInfo.InvariantCulture, $"{bytes / 1048576} MiB (the maximum that a host keeps)"));

    private static string LinesOmitted(long omitted, string limit) =>
        string.Create(CultureInfo.InvariantCulture, $"… {omitted} lines omitted: the command printed more than {limit}.");

    public const string LogStartInvalid = "Send the number of a line, to read the lines after it. The first line has the number 1.";

    public static string LogLengthInvalid(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"1 to {most} lines can be read at once.");

    public static string LogFilterInvalid(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Enter at most {most} characters, without control characters.");
}
