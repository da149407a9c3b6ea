using System.Text;

namespace ClusterPanel.Tests.Fakes;

/// <summary>
/// Small packages in the layout of real ones: the programs are ELF headers with a version, the images contain a few bytes.
/// </summary>
public static class PackageBuilder
{
    public const string Metadata = """{"k8sVersion":"v1.20.2","cniVersion":"v3.8.2","cniName":"calico","arch":"amd64"}""";

    public const string Images = "kube/images/images.tar";

    private const string Kubeconfigs =
        "--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf";

    private const string DropIn = $"""
        [Service]
        Environment="KUBELET_KUBECONFIG_ARGS={Kubeconfigs}"
        Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
        ExecStart=
        ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
        """;

    private static readonly string[] Calico = ["node", "cni", "kube-controllers", "pod2daemon-flexvol"];

    /// <summary>A package of Kubernetes 1.20.2 with containerd, for amd64.</summary>
    public static TarFiles Good() =>
        Containerd("1.20.2", "amd64", "cri-containerd-cni-linux-amd64.tar.gz", Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0"))
            .With("kube/Metadata", Metadata);

    /// <summary>A package with Docker inside.</summary>
    public static TarFiles Docker(string version, string architecture, IEnumerable<string> images) =>
        Common(version, architecture, SavedImages.Docker(architecture, images))
            .With("kube/conf/docker.service", "[Service]\nExecStart=/usr/bin/dockerd\n")
            .With("kube/docker/README.md", "")
            .With(
                "kube/docker/docker.tgz",
                new TarFiles()
                    .WithFolder("docker/")
                    .With("docker/containerd", Elf(architecture))
                    .With("docker/dockerd", Elf(architecture))
                    .With("docker/runc", Elf(architecture))
                    .TarGz()
            )
            .With("kube/shell/docker.sh", "true");

    /// <summary>A package with containerd inside.</summary>
    public static TarFiles Containerd(string version, string architecture, string bundle, IEnumerable<string> images) =>
        Common(version, architecture, SavedImages.Ctr(architecture, images))
            .With("kube/containerd/README.md", "")
            .With($"kube/containerd/{bundle}", Bundle(architecture).TarGz())
            .With("kube/shell/containerd.sh", "true");

    public static TarFiles Bundle(string architecture) =>
        new TarFiles()
            .WithFolder("etc/")
            .With("etc/cni/net.d/10-containerd-net.conflist", "{}")
            .With("etc/systemd/system/containerd.service", "[Service]")
            .With("usr/local/bin/containerd", Elf(architecture))
            .With("usr/local/sbin/runc", Elf(architecture));

    /// <summary>All images of a package: kubeadm's, Calico's, lvscare.</summary>
    public static IEnumerable<string> Wanted(
        string version,
        string pause,
        string etcd,
        string coreDns,
        string calico = "calico/",
        string calicoVersion = "v3.8.2"
    ) =>
        [
            .. new[] { "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy" }.Select(c =>
                $"k8s.gcr.io/{c}:v{version}"
            ),
            $"k8s.gcr.io/pause:{pause}",
            $"k8s.gcr.io/etcd:{etcd}",
            $"k8s.gcr.io/{coreDns}",
            .. Calico.Select(c => $"{calico}{c}:{calicoVersion}"),
            "fanux/lvscare:latest",
        ];

    /// <summary>The header of a program, and a text inside the program.</summary>
    public static byte[] Elf(string architecture, string text = "")
    {
        var file = new byte[64 + text.Length];
        "\u007fELF\u0002\u0001"u8.CopyTo(file);
        file[18] = architecture == "arm64" ? (byte)0xb7 : (byte)0x3e;
        Encoding.ASCII.GetBytes(text).CopyTo(file, 64);
        return file;
    }

    private static TarFiles Common(string version, string architecture, TarFiles images) =>
        new TarFiles()
            .WithFolder("kube/")
            .With("kube/README.md", "A package")
            .WithFolder("kube/bin/")
            .With("kube/bin/kubeadm", Elf(architecture, $"v{version}"))
            .With("kube/bin/kubectl", Elf(architecture))
            .With("kube/bin/kubelet", Elf(architecture, $"archive\0v{version}\0v1.0.7\0"))
            .With("kube/bin/kubelet-pre-start.sh", "#!/bin/bash")
            .With("kube/conf/10-kubeadm.conf", DropIn)
            .With("kube/conf/calico.yaml", "kind: List")
            .With("kube/conf/kubeadm.yaml", $"kind: ClusterConfiguration\nkubernetesVersion: v{version}\n")
            .With("kube/conf/kubelet.service", "[Service]\nExecStart=/usr/bin/kubelet\n")
            .With("kube/conf/net/calico.yaml", "kind: List")
            .With("kube/images/README.md", "")
            .With(Images, images.Tar())
            .With("kube/shell/init.sh", "true")
            .With("kube/shell/master.sh", "true");
}
