namespace ClusterPanel.Core.Steps;

internal static class CleanupMessages
{
    private static readonly MessageCatalog Texts = new(nameof(CleanupMessages));

    public static Message StartRuntimes => Texts.Get();

    public static Message UnmountVolumes => Texts.Get();

    public static Message ListKept => Texts.Get();

    public static Message RuntimeStays(string host, string runtime) => Texts.Get([host, runtime]);

    public static Message EditsStay(string host, Message files) => Texts.Get([host, files]);

    public static Message FilesSetAside(string host, Message files, string command) => Texts.Get([host, files, command]);

    public static Message FilesStay(string host, Message files, string command) => Texts.Get([host, files, command]);

    public static Message VolumesStay(string host, string folder) => Texts.Get([host, folder]);

    public static Message MoreFiles(string named, int more, string size) => Texts.Get([named, more, size]);

    public static Message ResetNodeTitle => Texts.Get();

    public static Message ResetNode => Texts.Get();

    public static Message HealRuntimeTitle => Texts.Get();

    public static Message HealRuntime(string runtime) => Texts.Get([runtime]);

    public static Message KeepKubeletFlagsTitle => Texts.Get();

    public static Message KeepKubeletFlags => Texts.Get();

    public static Message FinishRejoinTitle => Texts.Get();

    public static Message FinishRejoin => Texts.Get();

    public static Message SendImagesTitle => Texts.Get();
}
