namespace ClusterPanel.Core.Kubernetes;

internal static class KubernetesMessages
{
    public static string VersionInvalid(string text) => $"\"{text}\" is not a Kubernetes version such as v1.20.2.";

    public static string VersionNewerThanPanel(KubernetesVersion version, int newestMinor) =>
        $"This version of the panel knows Kubernetes up to 1.{newestMinor} and installs {version} by the same rules. "
        + "If there is a newer version of the panel, install it first.";

    public static string EtcdCanCorruptData(KubernetesVersion version, KubernetesVersion recommended) =>
        $"The etcd of Kubernetes {version} can corrupt its data if it is killed under load. For production, use {recommended} or later.";

    public static string TooManyLabels(int most) => $"A node can have at most {most} labels and taints of users.";

    public static string LabelInvalid(string word) =>
        $"\"{InputText.Shown(word)}\" is neither a label such as disk=ssd nor a taint such as gpu=true:NoSchedule. "
        + "To remove one, write disk- or gpu:NoSchedule-.";

    public static string LabelOfKubernetes(NodeLabel label) => $"Kubernetes itself sets {label.Name}. Choose another key.";

    public static string LabelTwice(NodeLabel label) => $"{label.Name} occurs twice. Keep one.";
}
