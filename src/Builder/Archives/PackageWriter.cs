using System.Formats.Tar;
using System.IO.Compression;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Archives;

/// <summary>Packs parts from the cache in Sealos 3's layout.</summary>
internal sealed class PackageWriter(PartList list, Cache cache, string path, CancellationToken cancellationToken)
{
    // containerd's releases contain none.
    private const string Unit = """
        [Unit]
        Description=containerd container runtime
        After=network.target local-fs.target dbus.service

        [Service]
        ExecStartPre=-/sbin/modprobe overlay
        ExecStart=/usr/local/bin/containerd
        Type=notify
        Delegate=yes
        KillMode=process
        Restart=always
        RestartSec=5
        LimitNPROC=infinity
        LimitNOFILE=1048576
        TasksMax=infinity
        OOMScoreAdjust=-999

        [Install]
        WantedBy=multi-user.target

        """;

    public async Task WriteAsync()
    {
        await using var file = File.Create(path, 64 << 10);
        await using (var package = new Archive(file, compress: true, cancellationToken))
        {
            await using var runtime = Scratch();
            await using var images = Scratch();
            await Task.WhenAll(
                Task.Run(() => WriteRuntimeAsync(runtime)),
                Task.Run(() => ImageArchive.WriteAsync(Of(PartKind.Image), cache, images, cancellationToken)),
                AddFilesAsync(package)
            );
            await package.AddAsync($"kube/containerd/cri-containerd-cni-linux-{list.Architecture}.tar.gz", runtime);
            await package.AddAsync("kube/images/images.tar", images);
        }

        // A power cut must not leave an incomplete file under the final name.
        file.Flush(flushToDisk: true);
    }

    private async Task AddFilesAsync(Archive package)
    {
        await package.AddTextAsync("kube/manifest.json", list.ToJson());
        foreach (var manifest in list.Parts.Where(p => p.IsManifest))
        {
            var text = await File.ReadAllTextAsync(PathOf(manifest), cancellationToken);
            var folder = manifest.Kind == PartKind.AddOn ? "addons" : "conf/net";
            await package.AddTextAsync($"kube/{folder}/{manifest.Name}.yaml", PackedManifest.Of(manifest, text).Text);
        }

        foreach (var program in Of(PartKind.Program))
        {
            await package.AddFileAsync($"kube/bin/{program.Name}", PathOf(program), Archive.Program);
        }

        await AddProgramsAsync(package, "kube/bin", Of(PartKind.Crictl).Single());
    }

    // In the layout of the archive cri-containerd-cni, which containerd published before version 2.
    private async Task WriteRuntimeAsync(Stream output)
    {
        await using var runtime = new Archive(output, compress: true, cancellationToken);
        var containerd = Of(PartKind.Containerd).Single();
        await runtime.AddTextAsync("etc/systemd/system/containerd.service", Unit);
        await runtime.AddTextAsync("opt/containerd/cluster/version", $"CONTAINERD_VERSION: '{containerd.Version}'\n");
        await AddProgramsAsync(runtime, "opt/cni/bin", Of(PartKind.CniPlugins).Single());
        await AddProgramsAsync(runtime, "usr/local/bin", containerd);
        await runtime.AddFileAsync("usr/local/sbin/runc", PathOf(Of(PartKind.Runc).Single()), Archive.Program);
    }

    // Only by their own names and without links, so that no download chooses where a host writes.
    private async Task AddProgramsAsync(Archive archive, string folder, Part part)
    {
        try
        {
            await using var tar = new TarReader(new GZipStream(File.OpenRead(PathOf(part)), CompressionMode.Decompress));
            var isEmpty = true;
            while (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } entry)
            {
                var name = Path.GetFileName(entry.Name);
                if (
                    entry.DataStream is { } data
                    && PartList.IsFileName(name)
                    && name is not ("LICENSE" or "README.md" or "containerd-stress")
                )
                {
                    await using var program = Scratch();
                    await data.CopyToAsync(program, cancellationToken);
                    await archive.AddAsync($"{folder}/{name}", program, Archive.Program);
                    isEmpty = false;
                }
            }

            if (isEmpty)
            {
                throw new InvalidDataException();
            }
        }
        catch (Exception e) when (e is InvalidDataException or EndOfStreamException)
        {
            throw new SourceException(BuilderMessages.NoProgramArchive(part.Source), passes: false, e);
        }
    }

    // tar needs a file's length before its content. Without a name, the file goes away even if the build is killed.
    private FileStream Scratch()
    {
        var file = File.Create($"{path}.{Path.GetRandomFileName()}", 64 << 10);
        File.Delete(file.Name);
        return file;
    }

    private IEnumerable<Part> Of(PartKind kind) => list.Parts.Where(p => p.Kind == kind);

    private string PathOf(Part part) => cache.PathOf(part.Sha256!);
}
