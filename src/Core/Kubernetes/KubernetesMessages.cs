namespace ClusterPanel.Core.Kubernetes;

internal static class KubernetesMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubernetesMessages));

    public static Message VersionInvalid(string text) => Texts.Get([text]);

    public static Message VersionNewerThanPanel(KubernetesVersion version, int newestMinor) => Texts.Get([newestMinor, version]);

    public static Message EtcdCanCorruptData(KubernetesVersion version, KubernetesVersion recommended) => Texts.Get([version, recommended]);

    public static Message TooManyLabels(int max) => Texts.Get([max]);

    public static Message LabelInvalid(string word) => Texts.Get([InputText.Shown(word)]);

    public static Message LabelOfKubernetes(NodeLabel label) => Texts.Get([label.Name]);

    public static Message LabelTwice(NodeLabel label) => Texts.Get([label.Name]);

    public static Message WithoutPatches(int minor, DateOnly end) => Texts.Get([minor, end]);
}
