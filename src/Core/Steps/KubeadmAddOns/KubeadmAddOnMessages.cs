namespace ClusterPanel.Core.Steps;

internal static class KubeadmAddOnMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeadmAddOnMessages));

    public static Message ConfigureTitle => Texts.Get();

    public static Message RemoveTitle => Texts.Get();

    public static Message ConfigureOne(string name) => Texts.Get([name]);

    public static Message RemoveOne(string name) => Texts.Get([name]);

    public static Message Configure(string name) => Texts.Get([name]);

    public static Message Configuration => Texts.Get();

    public static Message GoBack(string name) => Texts.Get([name]);

    public static Message Remove(string name) => Texts.Get([name]);

    public static Message CheckGone(string name) => Texts.Get([name]);

    public static Message ToBeGone => Texts.Get();

    public static Message IsKept => Texts.Get();

    public static Message WithoutKubeProxy => Texts.Get();

    public static Message WithoutCoreDns => Texts.Get();
}
