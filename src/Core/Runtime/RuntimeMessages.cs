using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Runtime;

// Steps put these into longer sentences.
internal static class RuntimeMessages
{
    public static string ContainerdSettings(string systemdCgroup, string pauseImage) =>
        $"SystemdCgroup = {systemdCgroup} and pause image {pauseImage}";

    public const string AnotherCgroupDriver = "with another cgroup driver";

    public static string UnusableVersion(string version) => $"in a version that this kubelet cannot use: {version}";

    public static string UsableContainerd(Version oldest, Version? firstUnusable) =>
        $"containerd {oldest} or later{(firstUnusable is null ? "" : $", but before {firstUnusable}")}";

    public static string ContainerdAdvice(string systemdCgroup, string configuration, Version oldest, Version? firstUnusable) =>
        $"Start {UsableContainerd(oldest, firstUnusable)}{(firstUnusable is null ? "" : ",")} with the CRI plugin enabled, "
        + $"SystemdCgroup = {systemdCgroup}, enable_selinux = false and bin_dir = \"/opt/cni/bin\" in {configuration}, or remove it";

    public const string ReconfigureContainerd = "Reconfigure it, and keep a copy of its settings";

    public const string ReplaceContainerd = "Replace it with the package's, and set it aside with its data";

    public static string DockerSettings(string cgroupDriver) => $"the cgroup driver {cgroupDriver} and no network of its own";

    public static string DockerAdvice(KubernetesVersion version) =>
        $"Start it (systemctl enable --now docker), install Docker 28 or earlier for Kubernetes {version}, or remove it";

    public const string StartDocker = "Start it, also after a reboot";

    public const string NotPinned = "is not pinned";
}
