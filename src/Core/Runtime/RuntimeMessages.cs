using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Runtime;

// Steps put these into longer sentences.
internal static class RuntimeMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RuntimeMessages));

    public static Message ContainerdSettings(string systemdCgroup, string pauseImage) => Texts.Get([systemdCgroup, pauseImage]);

    public static Message AnotherCgroupDriver => Texts.Get();

    public static Message UnusableVersion(string version) => Texts.Get([version]);

    public static Message UsableContainerd(Version oldest, Version? firstUnusable) =>
        Texts.Get([oldest, firstUnusable is null ? "" : Texts.Variant("Before", [firstUnusable])]);

    public static Message ContainerdAdvice(string systemdCgroup, string configuration, Version oldest, Version? firstUnusable) =>
        Texts.Get([UsableContainerd(oldest, firstUnusable), firstUnusable is null ? "" : ",", systemdCgroup, configuration]);

    public static Message ReconfigureContainerd => Texts.Get();
    public static Message ReplaceContainerd => Texts.Get();

    public static Message DockerSettings(string cgroupDriver) => Texts.Get([cgroupDriver]);

    public static Message DockerAdvice(KubernetesVersion version) => Texts.Get([version]);

    public static Message StartDocker => Texts.Get();
    public static Message NotPinned => Texts.Get();

    // Hosts report these words, and stored facts contain them.
    public static Message State(string reported) =>
        reported switch
        {
            "stopped" => Texts.Variant("Stopped"),
            "unresponsive" => Texts.Variant("Unresponsive"),
            "too new for this kubelet" => Texts.Variant("TooNew"),
            "with selinux-enabled" => Texts.Variant("SelinuxEnabled"),
            "with enable_selinux" => Texts.Variant("EnableSelinux"),
            "with another bin_dir" => Texts.Variant("BinDir"),
            "with invalid settings" => Texts.Variant("InvalidSettings"),
            "without a unit" => Texts.Variant("WithoutUnit"),
            "without CRI" => Texts.Variant("WithoutCri"),
            "not restarted since its settings changed" => Texts.Variant("NotRestarted"),
            _ => reported,
        };
}
