using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Runtime;

/// <summary>containerd, for Kubernetes 1.20 and later. Packages contain the upstream bundle, from version 1.3 on.</summary>
internal sealed class Containerd : IContainerRuntime
{
    private const string Path = "/run/containerd/containerd.sock";
    private const string Configuration = "/etc/containerd/config.toml";
    private const string Systemd = "systemd";
    private const string Cgroupfs = "cgroupfs";

    public string Name => "containerd";

    public string Program => "containerd";

    public string Unit => "containerd";

    public string Data => "/var/lib/containerd";

    public IReadOnlyList<string> Trees { get; } = ["/etc/containerd", "/var/lib/containerd", "/run/containerd", "/opt/containerd"];

    public IEnumerable<string> Content => [$"{Data}/io.containerd.*", $"{Data}/tmpmounts"];

    public string InstalledFiles => "^/usr/local/(bin/[^k]|sbin|lib)|^/etc/(containerd|ld.so.conf.d)/|/containerd.service$";

    public string UsersFunction => ShellScript.Text("containerd-users-function");

    public string HealingFunctions => ShellScript.Text("containerd-healing-functions");

    public IRegistryConfiguration Registries => new ContainerdRegistries(this.Mark());

    public string ListImages => "ctr -n k8s.io images ls -q";

    public string ClusterImages =>
        ShellScript.Text(
            "containerd-cluster-images",
            ("IMPORTED", HostDirectories.ImportedImages),
            ("IMAGES_BEFORE", HostDirectories.ImagesBefore)
        );

    // Unlike ctr, crictl uses the mirrors in containerd's configuration.
    public string PullImage => "crictl pull";

    public string ExportImages => "ctr -n k8s.io images export \"$file\"";

    public string RemoveImage => "ctr -n k8s.io images rm";

    public string RunProgram => "ctr -n k8s.io run --rm \"$image\" \"clusterpanel-$$\" \"$program\"";

    public string? KubeletFlags => null;

    public string Sandbox => ShellScript.Text("containerd-sandbox");

    public string EndPods => ShellScript.Text("end-containerd-pods");

    public string Stop => ShellScript.Text("disable-containerd");

    public Message Settings(PlanInput input) =>
        RuntimeMessages.ContainerdSettings(SystemdCgroup(input.Spec.CgroupDriver), PackageImages.Pause(input.Package.Manifest));

    // Kubernetes 1.24 deprecated paths without a scheme.
    public string Socket(KubernetesVersion version) => version.IsAtLeast(1, 24) ? "unix://" + Path : Path;

    public string Health(ClusterSpec spec) =>
        ShellScript.Text(
            "containerd-health",
            ("CGROUP_DRIVER", NameOf(spec.CgroupDriver)),
            ("HAS_OTHER_MAKER", spec.OtherMaker is null ? "false" : "true")
        );

    /// <summary>Adapts the settings to kubelet again, after something else has replaced them.</summary>
    public static string Repair(ClusterSpec spec) =>
        ShellScript.Text("repair-containerd", ("SYSTEMD_CGROUP", SystemdCgroup(spec.CgroupDriver)), ("PAUSE", "PAUSE_IMAGE"));

    public string Judge(PlanInput input)
    {
        var (oldest, newest) = Usable(input.Spec.Version.Release);
        return ShellScript.Text(
            "judge-containerd",
            ("CGROUP_DRIVER", NameOf(input.Spec.CgroupDriver)),
            ("OLDEST", oldest),
            ("NEWEST", newest)
        );
    }

    public Message? WhyUnfit(InstalledRuntime installed, KubernetesVersion version, CgroupDriver driver) =>
        installed.State is not (Systemd or Cgroupfs) ? RuntimeMessages.State(installed.State)
        : installed.State != NameOf(driver) ? RuntimeMessages.AnotherCgroupDriver
        : IsUsable(installed, version) ? null
        : RuntimeMessages.UnusableVersion(installed.Version);

    public Message Advice(KubernetesVersion version, CgroupDriver driver)
    {
        var release = version.Release;
        return RuntimeMessages.ContainerdAdvice(
            SystemdCgroup(driver),
            Configuration,
            release.OldestContainerd,
            release.FirstUnusableContainerd
        );
    }

    // Distributions add their own numbers to the version. One that cannot be read is not held against the host.
    public bool IsUsable(InstalledRuntime installed, KubernetesVersion version) =>
        !Version.TryParse(string.Join('.', installed.Version.Split('.').Take(2)), out var own)
        || (
            own >= version.Release.OldestContainerd
            && (version.Release.FirstUnusableContainerd is null || own < version.Release.FirstUnusableContainerd)
        );

    public HostFix? Adapt(InstalledRuntime installed, CgroupDriver driver) =>
        new(Reconfigure(driver), ShellScript.Text("restore-containerd-settings"), RuntimeMessages.ReconfigureContainerd);

    /// <summary>Adapts the settings of a containerd that the host has to kubelet, and keeps the previous ones.</summary>
    public static string Reconfigure(CgroupDriver driver) =>
        ShellScript.Text("reconfigure-containerd", ("SYSTEMD_CGROUP", SystemdCgroup(driver)));

    public HostFix? SetAside { get; } =
        new(ShellScript.Text("set-containerd-aside"), ShellScript.Text("return-containerd"), RuntimeMessages.ReplaceContainerd);

    public string Install(PlanInput input) =>
        ShellScript.Text(
            "install-containerd",
            [
                .. BundleArguments(input),
                ("MARK", this.Mark()),
                ("PAUSE", PackageImages.Pause(input.Package.Manifest)),
                ("SYSTEMD_CGROUP", SystemdCgroup(input.Spec.CgroupDriver)),
            ]
        );

    /// <summary>For scripts that unpack the package's archive, and include <c>check-containerd-function.sh</c>.</summary>
    public static (string, object)[] BundleArguments(PlanInput input)
    {
        var (kube, release) = (HostDirectories.Unpacked(input.Package), input.Spec.Version.Release);
        var (oldest, newest) = Usable(release);
        return
        [
            ("VERSION", input.Spec.Version),
            ("OLDEST", oldest),
            ("NEWEST", newest),
            ("USABLE", RuntimeMessages.UsableContainerd(release.OldestContainerd, release.FirstUnusableContainerd)),
            ("BUNDLE", ShellText.Quote($"{kube}/{input.Package.Manifest.RuntimeArchive}")),
            ("KUBE", kube),
        ];
    }

    public string MissingFunction(IEnumerable<string> images) =>
        ShellScript.Text("missing-image-function", ("IMAGES", string.Join(' ', images.Select(i => ShellText.Quote(ImageName.Full(i))))));

    // A worker may never run some of its images. containerd unpacks them when a pod first needs them.
    public string Import(PackageManifest package, NodeRole role) =>
        Import(package.Images, package.Architecture, unpacks: role != NodeRole.Worker)
        + "\n"
        + ShellScript.Text("tag-pause-image", ("PAUSE", ShellText.Quote(ImageName.Full(PackageImages.Pause(package)))));

    public string Import(IEnumerable<string> images, string architecture, bool unpacks) =>
        ShellScript.Text(
            "import-images",
            ("NAMES", string.Join(' ', images.Select(i => ShellText.Quote(ListedName(i))))),
            ("IMPORTED", HostDirectories.ImportedImages),
            ("ARCHITECTURE", architecture),
            ("IMPORT", unpacks ? "import" : "import --no-unpack")
        );

    public string ListedName(string image) => ImageName.Full(image);

    public string UsePauseImage(PackageManifest package) =>
        ShellScript.Text("use-pause-image", ("MARK", this.Mark()), ("PAUSE", PackageImages.Pause(package)));

    private static string SystemdCgroup(CgroupDriver driver) => driver == CgroupDriver.Systemd ? "true" : "false";

    public static string NameOf(CgroupDriver driver) => driver == CgroupDriver.Systemd ? Systemd : Cgroupfs;

    private static (int Oldest, int Newest) Usable(KubernetesRelease release) =>
        (Number(release.OldestContainerd), release.FirstUnusableContainerd is { } first ? Number(first) - 1 : int.MaxValue);

    // The first two numbers of a version as one, so that scripts can compare them.
    private static int Number(Version version) => version.Major * 1000 + version.Minor;
}
