using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Kubeadm;

internal static class FileMessages
{
    private static readonly MessageCatalog Texts = new(nameof(FileMessages));

    public static Message PathUnseen(string component, string flag, string path) => Texts.Get([component, flag, path]);

    public static Message PathUnseenByEtcd(string flag, string path) => Texts.Get([flag, path]);

    public static Message PathMissing(string master, string path) => Texts.Get([master, path]);

    public static Message TooManyFiles(int max) => Texts.Get([max]);

    public static Message FilePathInvalid(string path) => Texts.Get([path]);

    public static Message FilePathReserved(string path) => Texts.Get([path]);

    public static Message FilePathTwice(string path) => Texts.Get([path]);

    public static Message FileTooLarge(string path, int max) => Texts.Get([path, max]);

    public static Message AuditLimitInvalid(string name, int max) => Texts.Get([name, max]);

    public static Message AuditPolicyInvalid(int max) => Texts.Get([max]);

    public static Message FlagOverridden(string flag) => Texts.Get([flag]);

    public static Message EncryptionFileInvalid(string path) => Texts.Get([path]);

    public static Message EncryptionFileUnreadable(string master, string path) => Texts.Get([master, path]);

    public static Message EncryptionUnknown(HostException error) => Texts.Get([error.HostName, error.Reason]);

    public static Message EncryptionUnfinished => Texts.Get();

    public static Message KeyWouldBeLost(string master, string key, string resource) => Texts.Get([master, key, resource]);

    public static Message KeyUsedTooEarly(string master, string key, string resource) => Texts.Get([master, key, resource]);

    public static Message ReadEncryption => Texts.Get();

    public static Message ServerManifest => Texts.Get();

    public static Message NotMounted => Texts.Get();
}
