using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Infrastructure.Tests.Packages;

/// <summary>Unusable packages, each with the panel's message after "cannot be used as an offline package: ".</summary>
internal static class BadPackages
{
    private const string Kubelet = "kube/bin/kubelet";
    private const string Bundle = "kube/containerd/cri-containerd-cni-linux-amd64.tar.gz";

    private const string PackFromParent = "Pack the directory again with tar -czf, from its parent directory.";
    private const string PutFileThere = "Put the file itself there and pack the folder again.";
    public const string MakeAgain = "Make that file again, and pack the folder again with tar -czf.";
    public const string OtherSource = "Get the package from another source.";

    public static IReadOnlyList<(string Name, Func<byte[]> Make, string Message)> All =>
        [.. Files, .. Formats, .. Paths, .. BadImages.All, .. Contents];

    private static IEnumerable<(string, Func<byte[]>, string)> Files =>
        [
            (
                "no runtime inside (D0)",
                () => Good().Without(n => n.StartsWith("kube/containerd/", StringComparison.Ordinal)).TarGz(),
                "it contains no container runtime (kube/docker/docker.tgz or kube/containerd/cri-containerd-cni-linux*.tar.gz): "
                    + "packages made before October 2019 expected Docker on the hosts. Take one of Kubernetes 1.16 or later."
            ),
            (
                "another archive",
                () => new TarFiles().With("photos/1.jpg", "x").TarGz(),
                "it has no folder kube/ as an offline package has; it begins with photos/1.jpg. "
                    + "If that is a package's folder, name it kube and pack it again: tar -czf NAME.tar.gz kube."
            ),
            (
                "another top folder",
                () => Good().Renamed(n => "kube1.20.2" + n[4..]).TarGz(),
                "it has no folder kube/ as an offline package has; it begins with kube1.20.2. "
                    + "If that is a package's folder, name it kube and pack it again: tar -czf NAME.tar.gz kube."
            ),
            ("nothing in it", () => TarFiles.Gzip(new byte[10240]), "it is an empty archive. Copy or download it again."),
            (
                "a program is missing",
                () => Good().Without("kube/bin/kubectl").TarGz(),
                "it lacks kube/bin/kubectl, or has nothing in it. "
                    + "Copy it again from where it came from, or pack the whole folder kube/ again."
            ),
            (
                "several files are missing or empty",
                () => Good().Without("kube/bin/kubeadm").With("kube/bin/kubelet", "").TarGz(),
                "it lacks kube/bin/kubelet, kube/bin/kubeadm, or has nothing in them. "
                    + "Copy it again from where it came from, or pack the whole folder kube/ again."
            ),
            (
                "images in several files, as 1.14.6 had them",
                () => Good().Renamed(n => n == PackageBuilder.Images ? "kube/images/core.tar" : n).TarGz(),
                "it lacks kube/images/images.tar, or has nothing in it. "
                    + "Copy it again from where it came from, or pack the whole folder kube/ again."
            ),
            (
                "more files than any package has",
                () =>
                    Enumerable
                        .Range(0, 20_001)
                        .Aggregate(new TarFiles(), (files, i) =>
                            files.With($"kube/{i}", () => new GnuTarEntry(TarEntryType.RegularFile, $"kube/{i}"))
                        )
                        .TarGz(),
                "it holds more than 20000 files; a package has a few dozen. Pack only the folder kube/ again."
            ),
        ];

    private static IEnumerable<(string, Func<byte[]>, string)> Formats =>
        [
            (
                "xz",
                () => Begins(0xfd, (byte)'7', (byte)'z', (byte)'X', (byte)'Z', 0),
                "it is compressed with xz, and hosts unpack gzip only. Compress it again: xz -dc FILE | gzip > NAME.tar.gz."
            ),
            (
                "zstd",
                () => Begins(0x28, 0xb5, 0x2f, 0xfd),
                "it is compressed with zstd, and hosts unpack gzip only. Compress it again: zstd -dc FILE | gzip > NAME.tar.gz."
            ),
            (
                "bzip2",
                () => Begins("BZh9"u8.ToArray()),
                "it is compressed with bzip2, and hosts unpack gzip only. Compress it again: bzip2 -dc FILE | gzip > NAME.tar.gz."
            ),
            (
                "ZIP",
                () => Begins("PK\u0003\u0004"u8.ToArray()),
                "it is a ZIP archive, and hosts unpack .tar.gz only. Unpack it and pack the folder again: tar -czf NAME.tar.gz kube."
            ),
            (
                "tar without compression",
                () => Good().Tar(),
                "it is a tar archive without compression, and hosts unpack .tar.gz only. Compress it: gzip NAME.tar."
            ),
            (
                "a web page",
                () => Encoding.UTF8.GetBytes("\n<!DOCTYPE html><title>404 Not Found</title>"),
                "it is a page or an error message of a web server, saved under the package's name. Download the package again."
            ),
            (
                "an object store's error",
                () => "<?xml version=\"1.0\"?><Error><Code>NoSuchKey</Code></Error>"u8.ToArray(),
                "it is a page or an error message of a web server, saved under the package's name. Download the package again."
            ),
            (
                "something else",
                () => Begins(1, 2, 3, 4),
                "it is not compressed with gzip, as a package's .tar.gz is. Copy or download it again."
            ),
            (
                "gzip of something else",
                () => TarFiles.Gzip(Enumerable.Repeat((byte)'x', 5000).ToArray()),
                "it is damaged, or no tar archive inside gzip. Copy it again."
            ),
            (
                "cut off",
                () => Good().With("kube/random", RandomNumberGenerator.GetBytes(10_000)).TarGz()[..^8],
                "it is cut off, or was put together from several gzip files. "
                    + "Copy it again and compare sizes, or pack it again with tar -czf."
            ),
            (
                "two gzip files in one",
                () => [.. Good().TarGz(), .. TarFiles.Gzip(new byte[512])],
                "it is cut off, or was put together from several gzip files. "
                    + "Copy it again and compare sizes, or pack it again with tar -czf."
            ),
            (
                "unpacks without end",
                () => Zeros(700),
                "it unpacks to more than 512 MiB out of 5, which would fill the hosts' disks. " + OtherSource
            ),
            ("a name of many megabytes", LongName, "it is damaged, or no tar archive inside gzip. Copy it again."),
        ];

    private static IEnumerable<(string, Func<byte[]>, string)> Paths =>
        [
            (
                "path upwards",
                () => Good().With("kube/../../etc/passwd", "x").TarGz(),
                "it holds a path with \"..\", kube/../../etc/passwd, and would write outside its folder. " + PackFromParent
            ),
            (
                "absolute path",
                () => Good().With("/etc/passwd", "x").TarGz(),
                "it holds an absolute path, /etc/passwd, and would write outside its folder. " + PackFromParent
            ),
            (
                "line break in a name",
                () => Good().With("kube/a\nb", "x").TarGz(),
                "it holds a file name with control characters or backslashes, kube/a?b. " + PackFromParent
            ),
            (
                "link upwards",
                () => Good().WithLink("kube/bin/link", "../../etc").TarGz(),
                "it holds a link, kube/bin/link, that points outside the package (../../etc). " + PutFileThere
            ),
            (
                "absolute link",
                () => Good().WithLink("kube/bin/link", "/etc/passwd").TarGz(),
                "it holds a link, kube/bin/link, that points outside the package (/etc/passwd). " + PutFileThere
            ),
            (
                "hard link upwards",
                () => Good().WithLink("kube/bin/link", "../etc/passwd", TarEntryType.HardLink).TarGz(),
                "it holds a link, kube/bin/link, that points outside the package (../etc/passwd). " + PutFileThere
            ),
            (
                "device",
                () =>
                    Good()
                        .With("kube/null", () =>
                            new GnuTarEntry(TarEntryType.CharacterDevice, "kube/null") { DeviceMajor = 1, DeviceMinor = 3 }
                        )
                        .TarGz(),
                "it holds kube/null, which is neither file, folder nor link (CharacterDevice). "
                    + "Pack the folder again with tar -czf, without it."
            ),
            (
                "link upwards in the images",
                () => WithImages(Docker().WithLink("x/layer.tar", "../../../etc/shadow")),
                "kube/images/images.tar holds a link, x/layer.tar, that points outside the package (../../../etc/shadow). " + PutFileThere
            ),
            (
                "link upwards in the runtime",
                () =>
                    Good().With(Bundle, PackageBuilder.Bundle("amd64").WithLink("usr/local/bin/ctr", "../../../../bin/sh").TarGz()).TarGz(),
                $"{Bundle} holds a link, usr/local/bin/ctr, that points outside the package (../../../../bin/sh). " + PutFileThere
            ),
            (
                "path upwards in the runtime",
                () => Good().With(Bundle, PackageBuilder.Bundle("amd64").With("../x", "x").TarGz()).TarGz(),
                $"{Bundle} holds a path with \"..\", ../x, and would write outside its folder. " + PackFromParent
            ),
        ];

    private static IEnumerable<(string, Func<byte[]>, string)> Contents =>
        [
            (
                "kubelet of another version",
                () => Good().With(Kubelet, PackageBuilder.Elf("amd64", "v1.19.3\0v1.0.7")).TarGz(),
                "its images are of Kubernetes v1.20.2, but kube/bin/kubelet is of another version. Pack programs and images of one version."
            ),
            (
                "Kubernetes before 1.16",
                () => PackageBuilder.Docker("1.15.12", "amd64", PackageBuilder.Wanted("1.15.12", "3.1", "3.3.10", "coredns:1.3.1")).TarGz(),
                "it is for Kubernetes v1.15.12; v1.16 and later are supported."
            ),
            (
                "kubeadm for another machine",
                () => Good().With("kube/bin/kubeadm", PackageBuilder.Elf("arm64")).TarGz(),
                "kube/bin/kubelet is for amd64, but kube/bin/kubeadm for arm64. Pack programs of one architecture."
            ),
            (
                "runtime for another machine",
                () => Good().With(Bundle, PackageBuilder.Bundle("arm64").TarGz()).TarGz(),
                $"kube/bin/kubelet is for amd64, but {Bundle} for arm64. Pack programs of one architecture."
            ),
            (
                "runtime without its daemon",
                () => Good().With(Bundle, new TarFiles().With("usr/local/bin/ctr", "x").TarGz()).TarGz(),
                $"{Bundle} holds no container runtime (usr/local/bin/containerd or docker/dockerd). "
                    + "Take the runtime's own release archive."
            ),
            (
                "runtime that is damaged",
                () => Good().With(Bundle, new string('x', 3000)).TarGz(),
                $"{Bundle} in it is cut off or damaged. " + MakeAgain
            ),
            (
                "runtime that is cut off",
                () => Good().With(Bundle, PackageBuilder.Bundle("amd64").TarGz()[..^30]).TarGz(),
                $"{Bundle} in it is cut off or damaged. " + MakeAgain
            ),
            (
                "runtime that unpacks without end",
                () => Good().With(Bundle, Zeros(700)).TarGz(),
                $"{Bundle} unpacks to more than 512 MiB out of 5, which would fill the hosts' disks. " + OtherSource
            ),
            (
                "scripts of an unknown architecture",
                () =>
                    Good()
                        .With("kube/bin/kubeadm", "#!/bin/sh")
                        .With("kube/bin/kubectl", "#!/bin/sh")
                        .With(Kubelet, "#!/bin/sh")
                        .With(Bundle, new TarFiles().With("usr/local/bin/containerd", "#!/bin/sh").TarGz())
                        .With("kube/Metadata", "{}")
                        .TarGz(),
                "its programs are scripts, and kube/Metadata names no architecture (\"arch\"). Add it there and pack the folder again."
            ),
        ];

    public static IEnumerable<string> Wanted => PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0");

    public static TarFiles Good() => PackageBuilder.Good();

    public static TarFiles Docker() => SavedImages.Docker("amd64", Wanted);

    public static byte[] WithImages(TarFiles images, Func<TarFiles, TarFiles>? change = null) =>
        Good().With(PackageBuilder.Images, (change?.Invoke(images) ?? images).Tar()).TarGz();

    private static byte[] Begins(params byte[] bytes) => [.. bytes, .. new byte[1000]];

    /// <summary>This many MiB of zeros in a file of a tar, which gzip compresses to a thousandth.</summary>
    public static byte[] Zeros(int mebibytes)
    {
        var result = new MemoryStream();
        using (var gzip = new GZipStream(result, CompressionLevel.Fastest, leaveOpen: true))
        {
            gzip.Write(new TarFiles().With("kube/zeros", new byte[1024]).Tar().AsSpan(0, 512));
            var block = new byte[1024 * 1024];
            for (var i = 0; i < mebibytes; i++)
            {
                gzip.Write(block);
            }
        }

        return result.ToArray();
    }

    /// <summary>A header that announces a name of 64 MiB, in the form that GNU tar uses for long names.</summary>
    private static byte[] LongName() => Bombs.Gzip(Bombs.Zeros("././@LongLink", 64, 'L'));
}
