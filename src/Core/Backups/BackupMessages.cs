namespace ClusterPanel.Core.Backups;

/// <summary>What the panel says about backups, their schedules and their targets.</summary>
internal static class BackupMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BackupMessages));

    public static Message RecoveryKeyInvalid => Texts.Get();

    public static Message BackupMissing => Texts.Get();

    public static Message Audited(string file) => Texts.Get([file]);

    public static Message AuditedWithoutFile => Texts.Get();

    public static Message AuditedKey => Texts.Get();

    public static Message AuditedTarget(string name) => Texts.Get([name]);

    public static Message AuditedScheduleOf(string name) => Texts.Get([name]);

    public static Message AuditedSchedule(BackupSchedule schedule, string target) =>
        Texts.Get([schedule.Cron ?? "-", schedule.TimeZone, target, schedule.KeepCount, schedule.KeepDays]);

    public static Message FileDamaged(string file) => Texts.Get([file]);

    public static Message KeyWrong(string file) => Texts.Get([file]);

    public static Message FormatNewer(string file) => Texts.Get([file]);

    public static Message FileNameInvalid => Texts.Get();

    public static Message TimeZoneUnknown(string zone) => Texts.Get([zone]);

    public static Message CronInvalid(string cron, string example) => Texts.Get([cron, example]);

    public static Message KeepCountInvalid(int max) => Texts.Get([max]);

    public static Message KeepDaysInvalid(int max) => Texts.Get([max]);

    public static Message DiskPlace => Texts.Get();

    public static Message TargetMissing => Texts.Get();

    public static Message TargetFailed(string name, Message place, Message reason) => Texts.Get([name, place, reason]);

    public static Message TargetStalls(double minutes) => Texts.Get([minutes]);

    public static Message TargetChangesFiles => Texts.Get();

    public static Message TargetNameInvalid(int longest, string reserved) => Texts.Get([longest, reserved]);

    public static Message TargetKindMissing => Texts.Get();

    public static Message EndpointInvalid => Texts.Get();

    public static Message WordInvalid(string text) => Texts.Get([text]);

    public static Message AccessKeyMissing => Texts.Get();

    public static Message SecretKeyMissing => Texts.Get();

    public static Message AuthoritiesInvalid => Texts.Get();

    public static Message HostInvalid => Texts.Get();

    public static Message PortInvalid => Texts.Get();

    public static Message UserMissing => Texts.Get();

    public static Message FolderMissing => Texts.Get();

    public static Message LoginMissing => Texts.Get();

    public static Message HostKeyInvalid => Texts.Get();

    public static Message FileReplaced(string file) => Texts.Get([file]);

    public static Message FilesMissing(string master, string paths) => Texts.Get([master, paths]);

    public static Message EncryptionOverridden(string master) => Texts.Get([master]);

    public static Message SnapshotTooLarge(string file, int gib) => Texts.Get([file, gib]);

    public static Message FilesTooLarge(string file, int entries, int mib) => Texts.Get([file, entries, mib]);
}
