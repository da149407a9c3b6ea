using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

internal static class ImageFileMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ImageFileMessages));

    public static Message Unusable(string file, Message why) => Texts.Get([file, why]);

    public static Message CutOff => Texts.Get();

    public static Message Damaged => Texts.Get();

    public static Message OtherCompression(string program) => Texts.Get([program]);

    public static Message ChecksumDiffers => Texts.Get();

    public static Message NameInvalid(string name) => Texts.Get([name]);

    public static Message ImageWithoutName => Texts.Get();

    public static Message Architectures(Message found) => Texts.Get([found]);

    public static Message NotWritten(string folder, string why) => Texts.Get([folder, why]);
}
