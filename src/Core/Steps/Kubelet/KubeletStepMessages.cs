namespace ClusterPanel.Core.Steps;

internal static class KubeletStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeletStepMessages));

    public static Message ConfigureKubeletTitle => Texts.Get();

    public static Message Configure => Texts.Get();

    public static Message Configuration => Texts.Get();

    public static Message GoBack => Texts.Get();

    public static Message ForgetCopies => Texts.Get();

    public static Message WentBack => Texts.Get();

    public static Message NotBack(Message reason) => Texts.Get([reason]);
}
