namespace ClusterPanel.Core.Changes;

/// <summary>What the panel says when it plans a backup or a restore.</summary>
internal static class BackupChangeMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BackupChangeMessages));

    public static Message ResetWithoutBackup => Texts.Get();

    public static Message GoesOnWithoutBackup => Texts.Get();

    public static Message LastTryFailed(Message reason) => Texts.Get([reason]);

    public static Message NoBackup(Message why) => Texts.Get([why]);

    public static Message KeyNotCurrent => Texts.Get();

    public static Message KeyAlreadySaved => Texts.Get();

    public static Message ShowingKey => Texts.Get();

    public static Message Simulated => Texts.Get();

    public static Message NoHealthyMember(Message members) => Texts.Get([members]);

    public static Message ClusterMissing => Texts.Get();

    public static Message ReplacingKey => Texts.Get();

    public static Message Restoring => Texts.Get();

    public static Message NeededByRestore(string cluster) => Texts.Get([cluster]);

    public static Message OtherCluster(string file, string cluster) => Texts.Get([file, cluster]);

    public static Message ClusterWasReset(string cluster) => Texts.Get([cluster]);

    public static Message CredentialNeeded(IEnumerable<string> hosts) => Texts.Get([hosts]);

    public static Message ReadNode => Texts.Get();

    public static Message NodeState => Texts.Get();

    public static Message HostOfOtherCluster(string host) => Texts.Get([host]);

    public static Message TakeOver(Message hosts) => Texts.Get([hosts]);

    public static Message UnknownMastersRun(IEnumerable<string> members) => Texts.Get([string.Join(", ", members)]);

    public static Message AcceptTakeOver(string name) => Texts.Get([name]);

    public static Message NoMasterLeft => Texts.Get();

    public static Message EncryptionNotInSettings(string path) => Texts.Get([path]);

    public static Message KeyOfBackupMissing(string master, string key) => Texts.Get([master, key]);

    public static Message LaterWritesLost(DateTimeOffset takenAt) => Texts.Get([takenAt]);

    public static Message UndoneByBackup => Texts.Get();

    public static Message UndoneByHand(Message masters, string path) => Texts.Get([masters, path]);

    public static Message NotVerified => Texts.Get();

    public static Message VersionGoesBack(string present, string then) => Texts.Get([present, then]);

    public static Message NodesJoinAgain(Message nodes) => Texts.Get([nodes]);

    public static Message MastersLeave(Message masters) => Texts.Get([masters]);

    public static Message HostsLeaveUncleaned(Message hosts) => Texts.Get([hosts]);

    public static Message WorkersUnreached(Message workers) => Texts.Get([workers]);

    public static Message PackageNeeded(IEnumerable<string> clusters, string version) => Texts.Get([clusters, version]);

    public static Message RestoreOutdated => Texts.Get();

    public static Message DataStays(Message masters, string path) => Texts.Get([masters, path]);

    public static Message FilesOfBackup(IEnumerable<string> paths) => Texts.Get([string.Join(", ", paths)]);

    public static Message PathMissing(string master, string path) => Texts.Get([master, path]);

    public static Message OlderKeyMissing(string master, string key) => Texts.Get([master, key]);

    public static Message AcceptMissingKey(string name) => Texts.Get([name]);

    public static Message RuntimeOfPackage(string present, string packaged) => Texts.Get([present, packaged]);

    public static Message NoImagesLeft(Message masters) => Texts.Get([masters]);
}
