using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Runtime;

/// <summary>Docker 19.03 for Kubernetes up to 1.19, which uses it through dockershim.</summary>
internal sealed class Docker : IContainerRuntime
{
    private static readonly string[] DataNames =
    [
        "builder",
        "buildkit",
        "containerd",
        "containers",
        "engine-id",
        "image",
        "network",
        "plugins",
        "runtimes",
        "swarm",
        "tmp",
        "trust",
        "volumes",
        "aufs",
        "devicemapper",
        "overlay",
        "overlay2",
        "vfs",
    ];

    public string Name => "Docker";

    public string Program => "dockerd";

    public string Unit => "docker";

    public string Data => "/var/lib/docker";

    public IReadOnlyList<string> Trees { get; } =
    ["/etc/docker", "/var/lib/docker", "/run/docker", "/run/docker.sock", "/run/docker.pid", "/opt/containerd"];

    public IEnumerable<string> Content => DataNames.Select(name => $"{Data}/{name}").Append("/etc/docker/key.json");

    public string InstalledFiles => "^/usr/bin/(docker|containerd|ctr|runc)|^/etc/docker/|/docker.service$";

    public string UsersFunction => ShellScript.Text("docker-users-function", ("IMPORTED", HostDirectories.ImportedImages));

    public string HealingFunctions => ShellScript.Text("docker-healing-functions");

    public IRegistryConfiguration Registries => new DockerRegistries(this.Mark());

    public string ListImages => "docker images --format '{{.Repository}}:{{.Tag}}'";

    public string ListImageIds => "docker images -q --no-trunc";

    // Docker has no namespaces for images, so those that the host's owner has built or pulled must stay.
    public string ClusterImages => $"sort -u {HostDirectories.ImportedImages} 2>/dev/null";

    public string PullImage => "docker pull";

    public string ExportImages => "docker save -o \"$file\"";

    public string RemoveImage => "docker rmi";

    public string RunProgram => "docker run --rm --network none --entrypoint \"$program\" \"$image\"";

    // An existing Docker keeps its cgroup driver, whatever the cluster uses, and kubelet must use the same.
    public string? KubeletFlags => ShellScript.Text("docker-kubelet-flags");

    public string Sandbox => ShellScript.Text("docker-sandbox");

    public string EndPods => ShellScript.Text("end-docker-pods");

    public string Stop => ShellScript.Text("disable-docker");

    public Message Settings(PlanInput input) => RuntimeMessages.DockerSettings(Driver(input.Spec));

    // kubeadm and kubelet recognize Docker by this path.
    public string Socket(KubernetesVersion version) => "/var/run/dockershim.sock";

    public string Judge(PlanInput input) => ShellScript.Text("judge-docker");

    public Message? WhyUnfit(InstalledRuntime installed, KubernetesVersion version, CgroupDriver driver) =>
        installed.State == "running" ? null : RuntimeMessages.State(installed.State);

    public Message Advice(KubernetesVersion version, CgroupDriver driver) => RuntimeMessages.DockerAdvice(version);

    // A version that is too new has another state.
    public bool IsUsable(InstalledRuntime installed, KubernetesVersion version) => true;

    // Other settings need a restart, which stops the owner's containers.
    public HostFix? Adapt(InstalledRuntime installed, CgroupDriver driver) =>
        installed.State == "stopped"
            ? new(ShellScript.Text("start-docker"), ShellScript.Text("stop-docker"), RuntimeMessages.StartDocker)
            : null;

    // Other programs would lose their containers and images.
    public HostFix? SetAside => null;

    public string Install(PlanInput input)
    {
        var kube = HostDirectories.Unpacked(input.Package);
        return ShellScript.Text(
            "install-docker",
            ("MARK", this.Mark()),
            ("KUBE", kube),
            ("ARCHIVE", ShellText.Quote($"{kube}/{input.Package.Manifest.RuntimeArchive}")),
            ("CGROUP_DRIVER", Driver(input.Spec))
        );
    }

    public string MissingFunction(IEnumerable<string> images) =>
        ShellScript.Text("missing-docker-image-function", ("IMAGES", string.Join(' ', images.Select(ShellText.Quote))));

    // By the package's own names: if the import runs again, the owner may have built or pulled other images meanwhile.
    public string ListedName(string image) => ImageName.Familiar(image);

    public string Import(PackageManifest package, NodeRole role) => Import(package.Images, package.Architecture, unpacks: true);

    public string Import(IEnumerable<string> images, string architecture, bool unpacks) =>
        ShellScript.Text(
            "import-docker-images",
            ("IMAGES", string.Join(' ', images.Select(i => ShellText.Quote(ListedName(i))))),
            ("IMAGES_BEFORE", HostDirectories.ImagesBefore),
            ("IMPORTED", HostDirectories.ImportedImages)
        );

    // Docker gets the image that kubelet's flags name, and kubelet never deletes that one.
    public string UsePauseImage(PackageManifest package) => "pause=";

    private static string Driver(ClusterSpec spec) => spec.CgroupDriver == CgroupDriver.Systemd ? "systemd" : "cgroupfs";
}
