using System.Formats.Tar;
using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class PackageReaderTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("cp-package-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Archive => Path.Combine(_directory, "kube1.20.2-amd64.tar.gz");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    public static TheoryData<string> Genuine => [.. GenuinePackages.All.Select(p => p.Name)];

    public static TheoryData<string> Bad => [.. BadPackages.All.Select(p => p.Name)];

    [Fact]
    public async Task Read_Package_ReturnsItsContent()
    {
        var bytes = PackageBuilder.Good().TarGz();

        var package = await ReadAsync(bytes);

        Assert.Equal("kube1.20.2-amd64.tar.gz", package.FileName);
        Assert.Equal(Archive, package.Path);
        Assert.Equal(bytes.Length, package.Size);
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(bytes)), package.Sha256);
        var manifest = package.Manifest;
        Assert.Equal(new KubernetesVersion(1, 20, 2), manifest.Version);
        Assert.Equal(("amd64", "calico", false), (manifest.Architecture, manifest.CniName, manifest.IsSimulator));
        Assert.Equal(["conf/net/calico.yaml"], manifest.CniManifests);
        Assert.Equal(["kubeadm", "kubectl", "kubelet", "kubelet-pre-start.sh"], manifest.Binaries);
        Assert.Equal(12, manifest.Images.Count);
        Assert.Contains("docker.io/calico/node:v3.8.2", manifest.Images);
        Assert.Equal(File.GetLastWriteTimeUtc(Archive), manifest.FileTime!.Value.UtcDateTime);
        Assert.Empty(manifest.Notes);
    }

    [Theory]
    [MemberData(nameof(Genuine))]
    public async Task Read_EveryFormOfGenuinePackages_IsAccepted(string name)
    {
        var expected = GenuinePackages.All.Single(p => p.Name == name);

        var manifest = (await ReadAsync(expected.Make().TarGz(), expected.FileName)).Manifest;

        Assert.Equal(
            (expected.Version, expected.Architecture, expected.Runtime),
            (manifest.Version.ToString(), manifest.Architecture, manifest.Runtime)
        );
        Assert.Equal(expected.Pause, PackageImages.Pause(manifest));
        Assert.Equal("calico.yaml", Path.GetFileName(Assert.Single(manifest.CniManifests)));
        Assert.Contains("docker.io/fanux/lvscare:latest", manifest.Images);
        Assert.Empty(manifest.Notes);
    }

    [Theory]
    [InlineData("CONTAINERD_VERSION: '1.3.9'\n", "1.3.9")]
    [InlineData("CRI_COMMIT: 4e6644c\nCONTAINERD_VERSION: v1.4.3\n", "1.4.3")]
    [InlineData("unknown", null)]
    public async Task Read_ArchiveOfContainerd_KnowsTheVersionThatItStates(string text, string? expected)
    {
        var bundle = PackageBuilder.Bundle("amd64").With("opt/containerd/cluster/version", text).TarGz();

        var package = await ReadAsync(PackageBuilder.Good().With("kube/containerd/cri-containerd-cni-linux-amd64.tar.gz", bundle).TarGz());

        Assert.Equal(expected, package.Manifest.ContainerdVersion);
    }

    [Theory]
    [MemberData(nameof(Bad))]
    public async Task Read_UnusablePackage_SaysWhyAndWhatToDo(string name)
    {
        var (_, make, message) = BadPackages.All.Single(p => p.Name == name);

        Assert.Equal($"kube1.20.2-amd64.tar.gz cannot be used as an offline package: {message}", await RefusalAsync(make()));
    }

    [Theory]
    [InlineData("./")]
    [InlineData("././")]
    public async Task Read_PathsWithADotPrefix_IsTheSame(string before)
    {
        var package = await ReadAsync(PackageBuilder.Good().Renamed(n => before + n).Reversed().TarGz());

        Assert.Equivalent(
            (await ReadAsync(PackageBuilder.Good().TarGz())).Manifest with
            {
                FileTime = package.Manifest.FileTime,
            },
            package.Manifest,
            strict: true
        );
    }

    [Fact]
    public async Task Read_ContradictingVersions_AreNoted()
    {
        var package = await ReadAsync(
            PackageBuilder
                .Good()
                .With("kube/Metadata", """{"k8sVersion":"v1.19.3","arch":"arm64"}""")
                .With("kube/conf/kubeadm.yaml", "kubernetesVersion: \"v1.20.1\"")
                .With("kube/bin/nerdctl", PackageBuilder.Elf("arm64"))
                .TarGz(),
            "kube1.18.1-arm64.tar.gz"
        );

        Assert.Equal(("v1.20.2", "amd64"), (package.Manifest.Version.ToString(), package.Manifest.Architecture));
        Assert.Equal(
            [
                "kube/bin/nerdctl is for arm64 and will not run.",
                "kube/Metadata says arm64; its programs are for amd64.",
                "The file's name says arm64; its programs are for amd64.",
                "kube/Metadata says v1.19.3; by its images it is v1.20.2.",
                "kube/conf/kubeadm.yaml says v1.20.1; by its images it is v1.20.2.",
                "The file's name says v1.18.1; by its images it is v1.20.2.",
            ],
            package.Manifest.Notes
        );
    }

    [Fact]
    public async Task Read_MetadataIsNotJson_IsNoted() =>
        Assert.Contains(
            "not valid JSON",
            Assert.Single((await ReadAsync(PackageBuilder.Good().With("kube/Metadata", "v1.20.2").TarGz())).Manifest.Notes).English,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Read_ImagesOfTwoVersions_HasKubeletsVersion()
    {
        var images = PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0").Append("k8s.gcr.io/kube-apiserver:v1.21.0");

        Assert.Equal(
            "v1.20.2",
            (
                await ReadAsync(PackageBuilder.Good().With(PackageBuilder.Images, SavedImages.Docker("amd64", images).Tar()).TarGz())
            ).Manifest.Version.ToString()
        );
    }

    [Fact]
    public async Task Read_PreRelease_KeepsItsVersion()
    {
        const string Version = "1.38.0-rc.1";
        var images = PackageBuilder.Wanted(Version, "3.10.2", "3.7.1-0", "coredns/coredns:v1.14.7");

        var package = await ReadAsync(
            PackageBuilder.Containerd(Version, "amd64", "cri-containerd-cni-linux.tar.gz", images).TarGz(),
            $"kube{Version}-amd64.tar.gz"
        );

        Assert.Equal("v1.38.0-rc.1", package.Manifest.Version.ToString());
        Assert.Empty(package.Manifest.Notes);
    }

    [Fact]
    public async Task Read_ImagesOfAnOlderKubernetes_AreAcceptedAndNoted()
    {
        var images = PackageBuilder.Wanted("1.21.2", "3.2", "3.4.13-0", "coredns:1.7.0");

        var package = await ReadAsync(
            PackageBuilder.Containerd("1.21.2", "amd64", "cri-containerd-cni-linux.tar.gz", images).TarGz(),
            "kube1.21.2.tar.gz"
        );

        Assert.Equal(
            [
                "Its etcd, CoreDNS and pause are those of Kubernetes v1.20.0. "
                    + "That is right for a kubeadm built from that version; "
                    + "the published v1.21.2 requires k8s.gcr.io/coredns/coredns:v1.8.0, k8s.gcr.io/pause:3.4.1.",
            ],
            package.Manifest.Notes
        );
    }

    [Fact]
    public async Task Read_OneImageHasAnotherArchitecture_IsNoted()
    {
        var images = SavedImages
            .Docker("amd64", PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0"))
            .With($"{SavedImages.Hash("k8s.gcr.io/etcd:3.4.13-0")}.json", """{"architecture":"arm"}""");

        Assert.Contains(
            "say that they are for arm;",
            Assert
                .Single((await ReadAsync(PackageBuilder.Good().With(PackageBuilder.Images, images.Tar()).TarGz())).Manifest.Notes)
                .English,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("v1.23.1", "3.6", "conf/10-kubeadm.conf", null)]
    [InlineData("v1.24.1", "3.7", "conf/10-kubeadm.conf", "--network-plugin, --cni-bin-dir")]
    [InlineData("v1.27.0", "3.9", "conf/kubelet.service.d/containerd.conf", "--network-plugin, --cni-bin-dir, --container-runtime")]
    public async Task Read_FlagsThatKubeletNoLongerSupports_AreNoted(string version, string pause, string unit, string? flags)
    {
        const string DropIn =
            "[Service]\n# --docker-endpoint\n"
            + "Environment=\"ARGS=--network-plugin=cni --cni-bin-dir=/opt/cni/bin "
            + "--container-runtime=remote --container-runtime-endpoint=unix:///x\"";
        var images = PackageBuilder.Wanted(version[1..], pause, "3.5.1-0", "coredns/coredns:v1.8.6");

        var package = await ReadAsync(
            PackageBuilder
                .Containerd(version[1..], "amd64", "cri-containerd-cni-linux.tar.gz", images)
                .With($"kube/{unit}", DropIn)
                .TarGz(),
            "kube.tar.gz"
        );

        Assert.Equal(
            flags is null
                ? []
                : [$"kube/{unit} starts kubelet with {flags}, which kubelet {version} no longer supports. Hosts get a unit without them."],
            package.Manifest.Notes
        );
    }

    [Fact]
    public async Task Read_NoPodNetwork_IsNoted()
    {
        var package = await ReadAsync(PackageBuilder.Good().Without(n => n.EndsWith("calico.yaml", StringComparison.Ordinal)).TarGz());

        Assert.Empty(package.Manifest.CniManifests);
        Assert.Contains("contains no pod network", Assert.Single(package.Manifest.Notes).English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_NoMetadata_TakesTheNameOfThePodNetworkFromItsManifest()
    {
        const string Calico = """
            containers:
              - name: calico-node
                env:
                  - name: CALICO_IPV4POOL_CIDR
                    value: "100.64.0.0/10"
            """;

        var package = await ReadAsync(PackageBuilder.Good().Without("kube/Metadata").With("kube/conf/net/calico.yaml", Calico).TarGz());

        Assert.Equal("Calico", package.Manifest.CniName);
    }

    [Fact]
    public async Task Read_Simulator_IsMarkedAndNeedsNoTags()
    {
        var package = await ReadAsync(
            PackageBuilder
                .Good()
                .With("kube/Metadata", PackageBuilder.Metadata.Replace("}", ",\"standIn\":true}", StringComparison.Ordinal))
                .With(
                    PackageBuilder.Images,
                    SavedImages.Docker("amd64", PackageBuilder.Wanted("1.20.2", "3.3", "3.4.1", "coredns:1")).Tar()
                )
                .TarGz()
        );

        Assert.True(package.Manifest.IsSimulator);
    }

    [Fact]
    public async Task Read_LinksInside_AreFollowed()
    {
        var package = await ReadAsync(
            PackageBuilder
                .Good()
                .With("kube/manifest.json", "{}")
                .Without("kube/bin/kubectl")
                .With("kube/tools/kubectl", PackageBuilder.Elf("amd64"))
                .WithLink("kube/bin/kubectl", "../tools/kubectl")
                .WithLink("kube/conf/link.yaml", "kube/conf/calico.yaml", TarEntryType.HardLink)
                .TarGz()
        );

        Assert.DoesNotContain("bin/kubectl", package.Manifest.Files.Keys);
    }

    [Fact]
    public async Task Read_CniManifests_KeepsTheirTextsExceptLongOrBinaryOnes()
    {
        var package = await ReadAsync(
            PackageBuilder
                .Good()
                .With("kube/conf/net/long.yaml", new byte[1024 * 1024 + 1])
                .With("kube/conf/net/latin.yaml", [0xe9])
                .With("kube/conf/net/nul.yaml", [0])
                .With("kube/conf/net/._calico.yaml", "x")
                .With("kube/conf/calico.yaml", "kind: Other")
                .TarGz()
        );

        Assert.Equal([KeyValuePair.Create("conf/net/calico.yaml", "kind: List")], package.Manifest.CniTexts!);
        Assert.Equal(4, package.Manifest.CniManifests.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(8)]
    [InlineData(30)]
    [InlineData(200)]
    public async Task Read_TruncatedPackage_SaysSo(int missing)
    {
        var bytes = PackageBuilder.Good().With("kube/random", RandomNumberGenerator.GetBytes(10_000)).TarGz();

        var message = await RefusalAsync(bytes[..^missing]);

        Assert.Contains("Copy it again", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_TruncatedInTheMiddle_SaysSo()
    {
        var bytes = PackageBuilder.Good().With("kube/random", RandomNumberGenerator.GetBytes(100_000)).TarGz();

        Assert.Contains("Copy it again", await RefusalAsync(bytes[..(bytes.Length / 2)]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_OneByteFlipped_SaysSo()
    {
        var bytes = PackageBuilder.Good().With("kube/random", RandomNumberGenerator.GetBytes(100_000)).TarGz();
        bytes[bytes.Length / 2] ^= 1;

        Assert.Contains("damaged", await RefusalAsync(bytes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Read_LayerThatCannotBeHuge_IsNotUnpacked(bool hasRepetitions)
    {
        // It begins like gzip, and cannot be unpacked.
        byte[] layer = [0x1f, 0x8b, .. hasRepetitions ? new byte[100_000] : RandomNumberGenerator.GetBytes(100_000)];
        var images = SavedImages
            .Ctr("amd64", PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0"))
            .With("blobs/sha256/layer", layer);

        var package = await ReadAsync(PackageBuilder.Good().With(PackageBuilder.Images, images.Tar()).TarGz());

        Assert.Equal(12, package.Manifest.Images.Count);
    }

    [Fact]
    public async Task Read_LayersWithRepetitions_UnpacksOnlyThose()
    {
        // They unpack to more than a hundred times their size, but all layers together do not. The other one cannot be unpacked.
        var zeros = BadPackages.Zeros(300);
        byte[] other = [0x1f, 0x8b, .. RandomNumberGenerator.GetBytes(8_000_000)];
        var images = SavedImages
            .Ctr("amd64", PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0"))
            .With("blobs/sha256/other", other)
            .With("blobs/sha256/zeros", zeros)
            .With("blobs/sha256/zeros-again", zeros);

        var package = await ReadAsync(PackageBuilder.Good().With(PackageBuilder.Images, images.Tar()).TarGz());

        Assert.Equal(12, package.Manifest.Images.Count);
    }

    [Fact]
    public async Task Read_FileOfSeveralBlocks_HasItsChecksum()
    {
        var bytes = PackageBuilder.Good().With("kube/random", RandomNumberGenerator.GetBytes(3_500_000)).TarGz();

        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(bytes)), (await ReadAsync(bytes)).Sha256);
    }

    private static PackageReader Reader() => new(TimeProvider.System);

    private async Task<OfflinePackage> ReadAsync(byte[] bytes, string? fileName = null)
    {
        var path = fileName is null ? Archive : Path.Combine(_directory, fileName);
        await File.WriteAllBytesAsync(path, bytes, Token);
        return await Reader().ReadAsync(path, Token);
    }

    private async Task<string> RefusalAsync(byte[] bytes)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => ReadAsync(bytes));
        Assert.Equal("path", Assert.Single(e.Errors).Field);
        return e.Message;
    }
}
