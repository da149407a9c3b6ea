namespace ClusterPanel.Core.Edits;

internal static class EditMessages
{
    private static readonly MessageCatalog Texts = new(nameof(EditMessages));

    public static Message Edit(string where, string field, Message actual, Message expected) => Texts.Get([where, field, actual, expected]);

    public static Message Added(string where, string field, string actual) => Texts.Get([where, field, actual]);

    public static Message Removed(string where, string field, string expected) => Texts.Get([where, field, expected]);

    public static Message Deleted(string target) => Texts.Get([target]);

    public static Message Stray(string where, string name) => Texts.Get([where, name]);

    public static Message OtherContent(string where, string path) => Texts.Get([where, path]);

    public static Message ReadHost => Texts.Get();

    public static Message ReadObjects => Texts.Get();

    public static Message Render => Texts.Get();

    public static Message ReadFiles => Texts.Get();

    public static Message Answer => Texts.Get();

    public static Message NotCompared(string host, Message why) => Texts.Get([host, why]);

    public static Message NotParsed(string target) => Texts.Get([target]);

    public static Message HasSecret => Texts.Get();

    public static Message IsImage => Texts.Get();

    public static Message OwnRepository(string repository) => Texts.Get([repository]);

    public static Message FlagRemoved => Texts.Get();

    public static Message EncryptionRemoved => Texts.Get();

    public static Message FlagAddsUp => Texts.Get();

    public static Message ObjectReturns => Texts.Get();

    public static Message HidesManifest => Texts.Get();

    public static Message InUnit => Texts.Get();

    public static Message FilesDiffer => Texts.Get();

    public static Message NotReproduced => Texts.Get();

    public static Message FailsTest => Texts.Get();

    public static Message CannotBeKept(Message edit, Message why) => Texts.Get([edit, why]);

    public static Message Named(Message what, string name) => Texts.Get([what, name]);

    public static Message WouldBeLost(Message edits) => Texts.Get([edits]);

    public static Message KeyNeeded(Message edit) => Texts.Get([edit]);

    public static Message Unknown(string id) => Texts.Get([id]);

    public static Message Kept(Message edits) => Texts.Get([edits]);

    public static Message Undone(Message edits) => Texts.Get([edits]);

    public static Message More(int count) => Texts.Get([count]);

    public static Message Count(int kept, int lost) => Texts.Get([kept, lost]);

    public static Message UpgradeKeeps => Texts.Get();

    public static Message RevertOrAccept => Texts.Get();

    public static Message CheckTitle => Texts.Get();

    public static Message ToBeReadable => Texts.Get();

    public static Message ApiSilent => Texts.Get();

    public static Message EditedAfterPlanning(Message edits) => Texts.Get([edits]);

    public static Message StoreTitle => Texts.Get();

    public static Message RestartProxy => Texts.Get();

    public static Message MoveAsideTitle => Texts.Get();

    public static Message FileNames => Texts.Get();

    public static Message MoveAside => Texts.Get();

    public static Message ManifestDeleted(string where) => Texts.Get([where]);

    public static Message ManifestNeeded => Texts.Get();

    public static Message EtcdDeleted => Texts.Get();

    public static Message Harmful(Message edit, string id) => Texts.Get([edit, id]);
}
