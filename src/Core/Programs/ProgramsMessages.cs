using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Programs;

/// <summary>The sentences of the check by a package's programs.</summary>
internal static class ProgramsMessages
{
    public const string AskKubeadm = "Ask the package's kubeadm which images it needs";
    public const string AskKubelet = "Ask the package's kubelet whether it accepts your flags and feature gates, if there are any";
    public const string AskImage = "Ask each component whether it accepts your settings, if any, in a container without a network";
    public const string KubeadmInput = "the cluster's configuration";
    public const string ImageInput = "the image, the program and its flags";
    public const string Flags = "the flags";
    public const string File = "a file";
    public const string Image = "an image";
    public const string Images = "The list of images";

    public const string DoesNotFit = "The check of settings and images";

    public static string Fits(KubernetesVersion version) => $"The programs of {version} have rejected nothing.";

    public static string Rejects(string program, KubernetesVersion version, string source, string error) =>
        $"{program} of Kubernetes {version} rejects {source}: {error.TrimEnd('.')}.";

    public static string NotAsked(Question question, string error) =>
        $"{question.Source} is not checked, because {question.Program} did not run: {error}";

    public const string ImageNames = "the names of the images";
    public const string PullImages = "Download the images that kubeadm needs, only if neither the package nor the host has them";

    public static string ImagesMissing(IEnumerable<string> images) =>
        $"kubeadm needs images that the package lacks: {string.Join(", ", images)}. "
        + "The host cannot download them. Use a package that has them, or import them on the hosts and retry.";

    public static string ImagesDownloaded(IEnumerable<string> images) =>
        $"kubeadm must download images that the package lacks: {string.Join(", ", images)}.";

    public const string CorrectRequest = "Reset the cluster, and create it again with a corrected kubeadm configuration.";

    public const string CorrectCluster =
        "Correct the named file, or the ConfigMap in kube-system (kubeadm-config, kubelet-config or kube-proxy), and retry.";

    public const string CorrectBeforeJoin =
        "Correct the ConfigMap in kube-system (kubeadm-config, kubelet-config or kube-proxy), and retry. "
        + "Only nodeRegistration is not there: the panel keeps it from the cluster's creation.";
}
