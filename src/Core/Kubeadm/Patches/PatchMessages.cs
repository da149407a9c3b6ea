namespace ClusterPanel.Core.Kubeadm;

internal static class PatchMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PatchMessages));

    public static Message InPatch(int number, Message error) => Texts.Get([number, error]);

    public static Message TooMany(int patches, int characters) => Texts.Get([patches, characters]);

    public static Message TargetUnknown(string targets) => Texts.Get([targets]);

    public static Message TypeUnknown => Texts.Get();

    public static Message VersionTooOld => Texts.Get();

    public static Message TextInvalid(int length) => Texts.Get([length]);

    public static Message NotYamlAt(long line) => Texts.Get([line]);

    public static Message NotYaml => Texts.Get();

    public static Message NotOperations => Texts.Get();

    public static Message NotMap => Texts.Get();

    public static Message FieldFixed(string name) => Texts.Get([name]);

    public static Message ImageFixed(string name) => Texts.Get([name]);

    public static Message NotForNodes => Texts.Get();

    public static Message NoNodes => Texts.Get();

    public static Message NodeUnknown(string name) => Texts.Get([name]);

    public static Message MasterUnknown(string name) => Texts.Get([name]);

    public static Message AddOnNeeded(string name) => Texts.Get([name]);

    public static Message NoKubeProxy => Texts.Get();
}
