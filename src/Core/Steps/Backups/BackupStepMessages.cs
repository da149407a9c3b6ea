namespace ClusterPanel.Core.Steps;

/// <summary>What the steps of a backup say.</summary>
internal static class BackupStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BackupStepMessages));

    public static Message SaveBackupTitle => Texts.Get();

    public static Message SaveSnapshot => Texts.Get();

    public static Message ReadSize => Texts.Get();

    public static Message ReadMasterFiles => Texts.Get();

    public static Message ReadSnapshot => Texts.Get();

    public static Message NumberOfPart => Texts.Get();

    public static Message RemoveSnapshot => Texts.Get();

    public static Message StoreBackup => Texts.Get();

    public static Message ReadBackup => Texts.Get();

    public static Message Failed(Message what, Message reason) => Texts.Get([what, reason]);

    public static Message BackupStored(string file, double? mebibytes) => Texts.Get([file, mebibytes]);

    public static Message VerifyBackupTitle => Texts.Get();

    public static Message ReceiveSnapshot(string folder) => Texts.Get([folder]);

    public static Message PartOfSnapshot => Texts.Get();

    public static Message RestoreIntoScratch => Texts.Get();

    public static Message ReadObjects => Texts.Get();

    public static Message Objects => Texts.Get();

    public static Message RemoveScratch => Texts.Get();

    public static Message BackupVerified(long objects, int kinds) => Texts.Get([objects, kinds]);

    public static Message NamedPaths => Texts.Get();

    public static Message ReadJoins => Texts.Get();

    public static Message NotEnough => Texts.Get();
}
