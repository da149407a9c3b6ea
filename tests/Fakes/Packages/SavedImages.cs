using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Small image archives, in the order and with the peculiarities of the programs that write large ones.</summary>
public static class SavedImages
{
    /// <summary>Like "docker save": a folder per layer, a link for a layer that exists already, the index near the end.</summary>
    public static TarFiles Docker(string architecture, params IEnumerable<string> names)
    {
        var files = new TarFiles();
        List<string> manifest = [];
        var shared = "";
        foreach (var name in names)
        {
            var id = Hash(name);
            var config = $$$"""{"architecture":"{{{architecture}}}","os":"linux","rootfs":{"type":"layers"}}""";
            files.WithFolder($"{id}/").With($"{id}/VERSION", "1.0").With($"{id}/json", $$$"""{"id":"{{{id}}}"}""");
            if (shared.Length == 0)
            {
                files.With($"{id}/layer.tar", new TarFiles().With("program", new string('x', 1000)).Tar());
                shared = id;
            }
            else
            {
                files.WithLink($"{id}/layer.tar", $"../{shared}/layer.tar");
            }

            files.With($"{id}.json", config);
            manifest.Add($$$"""{"Config":"{{{id}}}.json","RepoTags":["{{{name}}}"],"Layers":["{{{id}}}/layer.tar"]}""");
        }

        return files.With("manifest.json", $"[{string.Join(',', manifest)}]").With("repositories", """{"calico/node":{"v3.8.2":"1"}}""");
    }

    /// <summary>Like "ctr images export": blobs, then the index, whose lists also name missing platforms.</summary>
    public static TarFiles Ctr(string architecture, params IEnumerable<string> names)
    {
        var files = new TarFiles();
        List<string> index = [];
        foreach (var name in names)
        {
            var config = Blob(
                files,
                Encoding.UTF8.GetBytes($$$"""{"architecture":"{{{architecture}}}","os":"linux","name":"{{{name}}}"}""")
            );
            var content = new TarFiles().With(name, new string('x', 1000)).Tar();

            // Two gzip streams in one file, like in seekable formats.
            var layer = Blob(files, [.. TarFiles.Gzip(content[..700]), .. TarFiles.Gzip(content[700..])]);
            var manifest = Blob(
                files,
                Encoding.UTF8.GetBytes($$$"""{"schemaVersion":2,"config":{{{{config}}}},"layers":[{{{{layer}}}}]}""")
            );
            var other = architecture == "amd64" ? "arm64" : "amd64";
            var windows = Hash("windows" + name);
            var list = Blob(
                files,
                Encoding.UTF8.GetBytes(
                    $$$"""
                    {"schemaVersion":2,"manifests":[
                      {"digest":"sha256:{{{Hash("absent" + name)}}}","size":500,"platform":{"architecture":"{{{other}}}","os":"linux"}},
                      {{{{manifest}}},"platform":{"architecture":"{{{architecture}}}","os":"linux"}},
                      {"digest":"sha256:{{{windows}}}","size":500,"platform":{"architecture":"{{{architecture}}}","os":"windows"}}]}
                    """
                )
            );
            var tag = name[(name.LastIndexOf(':') + 1)..];
            var annotations = $$"""{"io.containerd.image.name":"{{name}}","org.opencontainers.image.ref.name":"{{tag}}"}""";
            index.Add($$$"""{{{{list}}},"annotations":{{{annotations}}}}""");
        }

        return files
            .With("index.json", $$$"""{"schemaVersion":2,"manifests":[{{{string.Join(',', index)}}}]}""")
            .With("manifest.json", "[]")
            .With("oci-layout", """{"imageLayoutVersion":"1.0.0"}""");
    }

    /// <summary>The file in the archive that starts with this text.</summary>
    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string Blob(TarFiles files, byte[] content)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(content));
        files.With($"blobs/sha256/{hash}", () =>
            new PaxTarEntry(TarEntryType.RegularFile, $"blobs/sha256/{hash}") { DataStream = new MemoryStream(content) }
        );
        return $"\"digest\":\"sha256:{hash}\",\"size\":{content.Length}";
    }
}
