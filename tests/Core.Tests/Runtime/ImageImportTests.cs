using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>Runs the script that imports images into containerd, with a ctr of the test.</summary>
public sealed class ImageImportTests : IDisposable
{
    private const string Kube = "var/lib/clusterpanel/package/0123456789abcdef/kube/";
    private readonly Sandbox _box = new();

    public ImageImportTests() => _box.Folder.Write(Kube + "images/images.tar", "whole");

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("   --platform value  Imports content for specific platform", "--platform linux/amd64 ")]
    [InlineData("   --local  Run import locally", "--local ")]
    [InlineData("   --base-name value", "")]
    public async Task Import_EachVersionOfCtr_GetsThePlatformIfItSupportsTheOption(string help, string platform)
    {
        _box.Containerd("sandbox_image = \"k8s.gcr.io/pause:3.6\"\n");
        _box.Folder.Program(
            "ctr",
            $"""
            case "$*" in
              *--help*) echo '{help}' ;;
              *" ls -q") printf '%s\n' k8s.gcr.io/pause:3.10 ;;
              *pinned) ;;
              *) echo "$*" >> {_box.Folder.Path}/calls ;;
            esac
            """
        );

        Assert.Equal(0, (await _box.RunPlannedAsync("import-images", "h1", "import")).ExitCode);

        // Also contains the image that an existing containerd requests.
        Assert.Equal(
            $"-n k8s.io images import {platform}-\n" + "-n k8s.io images tag k8s.gcr.io/pause:3.2 k8s.gcr.io/pause:3.6\n",
            _box.Folder.Read("calls")
        );
    }

    [Fact]
    public async Task Import_Worker_LeavesTheUnpackingToItsPods()
    {
        _box.Containerd("");
        _box.Folder.Program("ctr", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

        Assert.Equal(0, (await _box.RunPlannedAsync("import-images", "h4", "import")).ExitCode);

        Assert.Contains("-n k8s.io images import --no-unpack ", _box.Folder.Read("calls"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Import_CompressedPiece_ReachesCtrUnpackedAndCountsAsImported()
    {
        _box.Containerd("");
        await File.WriteAllBytesAsync(
            _box.Folder[Kube + "images/images-1.tar.gz"],
            TarFiles.Gzip([.. "piece"u8]),
            TestContext.Current.CancellationToken
        );
        var images = string.Join(' ', Samples.Package().Manifest.Images);
        _box.Folder.Program("ctr", $"case \"$*\" in *\" ls -q\"*) printf '%s\\n' {images} ;; *-) cat >> {_box.Folder["read"]} ;; esac\n");
        Assert.Equal("images.tar is not imported\n", (await _box.RunPlannedAsync("import-images", "h1", "images")).Output);

        Assert.Equal(0, (await _box.RunPlannedAsync("import-images", "h1", "import")).ExitCode);

        Assert.Equal("wholepiece", _box.Folder.Read("read"));
        Assert.Equal("complete\n", (await _box.RunPlannedAsync("import-images", "h1", "images")).Output);
    }

    // Like ctr 1.5 and 1.6.9 on amd64, which can also run programs for 386.
    [Theory]
    [InlineData("")]
    [InlineData("   --platform value  Imports content for specific platform")]
    public async Task Import_ListNamesAMissingPlatform_IsReplacedByTheImageOfThisPlatform(string help)
    {
        static string Index(string image) =>
            "{\"schemaVersion\":2,\"manifests\":[{"
            + image
            + ",\"annotations\":{\"io.containerd.image.name\":\"docker.io/library/busybox:1\"}}]}";
        _box.Containerd("");
        _box.Folder.Write(
            "images/blobs/sha256/aa",
            """
            {
               "schemaVersion": 2,
               "mediaType": "list",
               "manifests": [
                  { "mediaType": "image", "size": 526, "digest": "sha256:cc", "platform": { "architecture": "386", "os": "linux" } },
                  { "mediaType": "image", "size": 527, "digest": "sha256:bb", "platform": { "architecture": "amd64", "os": "linux" } }
               ]
            }
            """
        );
        _box.Folder.Write("images/index.json", Index("\"mediaType\":\"list\",\"digest\":\"sha256:aa\",\"size\":9"));
        Directory.CreateDirectory(_box.Folder[Kube + "images"]);
        var archive = _box.Folder[Kube + "images/images.tar"];
        Assert.Equal(0, (await Tool.RunAsync("tar", "-cf", archive, "-C", _box.Folder["images"], "blobs", "index.json")).ExitCode);
        _box.Folder.Program(
            "ctr",
            $$"""
            case "$*" in
              *--help*) echo '{{help}}' ;;
              *" ls -q" | *pinned) ;;
              *)
                for archive; do :; done
                tar -xOf "$archive" index.json | grep -q sha256:bb || { echo 'ctr: content digest sha256:cc: not found' >&2; exit 1; } ;;
            esac
            """
        );

        Assert.Equal(0, (await _box.RunPlannedAsync("import-images", "h1", "import")).ExitCode);

        Assert.Equal(
            Index(
                "\"mediaType\":\"image\",\"size\":527,\"digest\":\"sha256:bb\","
                    + "\"platform\":{\"architecture\":\"amd64\",\"os\":\"linux\"}"
            ),
            _box.Folder.Read("index.json")
        );
    }

    [Fact]
    public async Task Import_FailsForAnotherReason_LeavesTheArchiveAndSaysWhy()
    {
        _box.Containerd("");
        _box.Folder.Program(
            "ctr",
            "case \"$*\" in *--help* | *\" ls -q\") ;; *) cat > /dev/null; echo 'ctr: no space left on device' >&2; exit 1 ;; esac\n"
        );

        var result = await _box.RunPlannedAsync("import-images", "h1", "import");

        Assert.Equal((1, "ctr: no space left on device\n"), (result.ExitCode, result.Error));
    }
}
