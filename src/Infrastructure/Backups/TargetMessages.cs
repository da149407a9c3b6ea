using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>Why a target of backups has failed.</summary>
internal static class TargetMessages
{
    private static readonly MessageCatalog Texts = new(nameof(TargetMessages));

    public static Message NodeDiskFull(string folder, int percent) => Texts.Get([folder, percent]);

    public static Message DiskFull(string folder, long mebibytes) => Texts.Get([folder, mebibytes]);

    public static Message AddressLocal(string server) => Texts.Get([server]);

    public static Message TlsFailed(string cause) => Texts.Get([cause]);

    public static Message Silent(string server) => Texts.Get([server]);

    public static Message Unreachable(string server, string cause) => Texts.Get([server, cause]);

    public static Message PathStyleRefused => Texts.Get();

    public static Message WriteRefused => Texts.Get();

    public static Message HostKeyDiffers(string seen, string pinned) => Texts.Get([seen, pinned]);
}
