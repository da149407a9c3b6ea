using System.Security.Cryptography;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class PackageFilesTests : IDisposable
{
    private static readonly DateTime Written = new(2026, 11, 23, 12, 0, 0, DateTimeKind.Utc);
    private readonly string _directory = Directory.CreateTempSubdirectory("cp-package-").FullName;
    private readonly PackageFiles _files = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Archive => Path.Combine(_directory, "kube.tar.gz");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("content", 0, PackageFileState.Unchanged)]
    [InlineData("content", 1, PackageFileState.Unchanged)]
    [InlineData("CONTENT", 1, PackageFileState.Changed)]
    [InlineData("longer content", 0, PackageFileState.Changed)]
    [InlineData(null, 0, PackageFileState.Missing)]
    public async Task Check_FileNow_IsComparedWithWhatWasRead(string? content, int hoursLater, PackageFileState expected)
    {
        Write("content", Written);
        var package = Package(Written, Written.AddMinutes(1));
        File.Delete(Archive);
        if (content is not null)
        {
            Write(content, Written.AddHours(hoursLater));
        }

        Assert.Equal(expected, await _files.CheckAsync(package, Token));
    }

    [Fact]
    public async Task Check_SameLengthAndTime_IsNotHashed()
    {
        Write("CONTENT", Written);

        Assert.Equal(PackageFileState.Unchanged, await _files.CheckAsync(Package(Written, Written), Token));
    }

    [Fact]
    public async Task Check_WrittenRepeatedly_IsHashedEachTime()
    {
        var package = Package(Written, Written);
        foreach (
            var (content, expected) in new[]
            {
                ("CONTENT", PackageFileState.Changed),
                ("content", PackageFileState.Unchanged),
                ("Content", PackageFileState.Changed),
            }
        )
        {
            Write(content, File.Exists(Archive) ? File.GetLastWriteTimeUtc(Archive).AddSeconds(1) : Written.AddSeconds(1));

            Assert.Equal(expected, await _files.CheckAsync(package, Token));
        }
    }

    [Theory]
    [InlineData(-1, PackageFileState.Unchanged)]
    [InlineData(1, PackageFileState.Changed)]
    public async Task Check_RegisteredByAnEarlierVersion_NoticesLaterChanges(int hours, PackageFileState expected)
    {
        Write("CONTENT", Written.AddHours(hours));

        Assert.Equal(expected, await _files.CheckAsync(Package(null, Written), Token));
    }

    [Fact]
    public async Task Check_FolderInItsPlace_IsMissing()
    {
        Directory.CreateDirectory(Archive);

        Assert.Equal(PackageFileState.Missing, await _files.CheckAsync(Package(Written, Written), Token));
    }

    [Fact]
    public void StoredManifest_OfAnEarlierVersion_IsRead()
    {
        const string Old =
            """{"Version":"v1.20.2","Architecture":"amd64","CniName":"calico","IsSimulator":false,"CniManifests":"""
            + """["conf/net/cni.yaml"],"Binaries":["kubeadm"],"Images":["k8s.gcr.io/pause:3.2"],"Files":"""
            + """{"bin/kubeadm":5,"containerd/cri-containerd-cni-linux.tar.gz":7}}""";

        var manifest = JsonColumn<PackageManifest>.Read(Old);

        Assert.Equal(
            (new KubernetesVersion(1, 20, 2), RuntimeKind.Containerd, 12L),
            (manifest.Version, manifest.Runtime, manifest.UnpackedSize)
        );
        Assert.Empty(manifest.Notes);
        Assert.Null(manifest.FileTime);
    }

    private void Write(string content, DateTime written)
    {
        File.WriteAllText(Archive, content);
        File.SetLastWriteTimeUtc(Archive, written);
    }

    private OfflinePackage Package(DateTime? written, DateTime registered) =>
        new()
        {
            FileName = "kube.tar.gz",
            Path = Archive,
            Size = 7,
            Sha256 = Convert.ToHexStringLower(SHA256.HashData("content"u8)),
            RegisteredAt = registered,
            Manifest = new PackageManifest
            {
                Version = new(1, 20, 2),
                Architecture = "amd64",
                CniManifests = [],
                Binaries = [],
                Images = [],
                Files = new Dictionary<string, long>(),
                FileTime = written,
            },
        };
}
