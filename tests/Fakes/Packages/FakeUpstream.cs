using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A mirror on loopback with tiny files and images of Kubernetes 1.34.3 for arm64, in upstream's paths and formats.</summary>
public sealed class FakeUpstream : IAsyncDisposable
{
    // The builder's oldest patches for Kubernetes 1.34. The unit tests of builds fail if these differ from them.
    public const string ContainerdVersion = "2.3.9";
    public const string RuncVersion = "1.5.4";
    public const string PluginsVersion = "1.9.1";
    public const string CalicoVersion = "3.32.4";

    public const string Kubelet = "/dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubelet";
    public const string Plugins =
        $"/github.com/containernetworking/plugins/releases/download/v{PluginsVersion}/cni-plugins-linux-arm64-v{PluginsVersion}.tgz";
    public const string Network =
        $"kind: DaemonSet\nspec:\n  containers:\n    - name: node\n      image: quay.io/calico/node:v{CalicoVersion}\n";
    public const string Constants = """
        const (
            DefaultEtcdVersion = "3.6.1-0"
            CoreDNSVersion = "v1.12.1"
            // PauseVersion = "3.9"
            PauseVersion = "3.10.1"
        )
        var SupportedEtcdVersion = map[uint8]string{
            33: "3.5.24-0",
            34: "3.6.5-0",
        }
        """;

    /// <summary>The form of 1.35, whose keys are computed.</summary>
    public const string Constants135 = """
        const (
            MinExternalEtcdVersion = "3.5.24-0"
            DefaultEtcdVersion = "3.6.6-0"
            CoreDNSVersion = "v1.13.1"
            PauseVersion = "3.10.1"
        )
        var (
            SupportedEtcdVersion = map[uint8]string{
                uint8(getSkewedKubernetesVersion(-2).Minor()): "3.5.24-0",
                uint8(getSkewedKubernetesVersion(-1).Minor()): "3.6.6-0",
                uint8(getSkewedKubernetesVersion(0).Minor()):  "3.6.6-0",
            }
        )
        """;

    public static readonly string[] Images =
    [
        "registry.k8s.io/kube-apiserver:v1.34.3",
        "registry.k8s.io/kube-controller-manager:v1.34.3",
        "registry.k8s.io/kube-scheduler:v1.34.3",
        "registry.k8s.io/kube-proxy:v1.34.3",
        "registry.k8s.io/coredns/coredns:v1.12.1",
        "registry.k8s.io/pause:3.10.1",
        "registry.k8s.io/etcd:3.6.5-0",
        "registry.k8s.io/etcd:3.5.32-0",
        $"quay.io/calico/node:v{CalicoVersion}",
    ];

    private const string Containerd =
        $"/github.com/containerd/containerd/releases/download/v{ContainerdVersion}/"
        + $"containerd-static-{ContainerdVersion}-linux-arm64.tar.gz";

    private readonly WebApplication _app;

    public FakeUpstream()
    {
        AddRelease(34, 3, Constants);
        Add($"/raw.githubusercontent.com/projectcalico/calico/v{CalicoVersion}/manifests/calico.yaml", Network);
        AddArchive(
            Containerd,
            "sha256sum",
            new TarFiles().WithFolder("bin/").With("bin/containerd", "d").With("bin/containerd-stress", "s")
        );
        AddArchive(Plugins, "sha256", new TarFiles().WithFolder("./").With("./bridge", "b").With("./LICENSE", "l"));
        const string Runc = $"/github.com/opencontainers/runc/releases/download/v{RuncVersion}/runc";
        Add(
            $"{Runc}.sha256sum",
            $"-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA512\n\n{Sum([])}  runc.amd64\n{Add($"{Runc}.arm64", "r")}  runc.arm64\n"
        );
        AddTags("containerd/containerd", $"v{ContainerdVersion}");
        AddTags("opencontainers/runc", $"v{RuncVersion}");
        AddTags("containernetworking/plugins", $"v{PluginsVersion}");
        AddTags("kubernetes-sigs/cri-tools", "v1.34.0");
        AddTags("projectcalico/calico", $"v{CalicoVersion}");
        Array.ForEach(Images, i => AddImage(i, "unknown", "amd64", "arm64"));

        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddLogging();
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(AnswerAsync);
    }

    public ConcurrentDictionary<string, byte[]> Files { get; } = new();

    public ConcurrentQueue<(string Path, string Range, string Authorization)> Requests { get; } = new();

    /// <summary>Answers a request instead of the server, or returns null.</summary>
    public Func<HttpContext, Task?> Fault { get; set; } = _ => null;

    public string Url => _app.Urls.Single();

    public static string Sum(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    public static string ConstantsPath(string version) =>
        $"/raw.githubusercontent.com/kubernetes/kubernetes/{version}/cmd/kubeadm/app/constants/constants.go";

    public Task StartAsync() => _app.StartAsync();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    /// <summary>Serves programs that the check of packages accepts.</summary>
    public FakeUpstream WithValidPrograms()
    {
        foreach (var name in new[] { "kubeadm", "kubelet", "kubectl" })
        {
            var path = $"{Path.GetDirectoryName(Kubelet)}/{name}";
            Add($"{path}.sha256", Sum(Files[path] = PackageBuilder.Elf("arm64", $"{name}\0v1.34.3\0")));
        }

        AddArchive(Containerd, "sha256sum", new TarFiles().With("bin/containerd", PackageBuilder.Elf("arm64")));
        return this;
    }

    /// <summary>Also serves Kubernetes 1.35.6.</summary>
    public void Add135()
    {
        AddRelease(35, 6, Constants135);
        foreach (var image in Images[..4].Select(i => i.Replace("v1.34.3", "v1.35.6", StringComparison.Ordinal)))
        {
            AddImage(image, "arm64");
        }

        AddImage("registry.k8s.io/coredns/coredns:v1.13.1", "arm64");
        AddImage("registry.k8s.io/etcd:3.6.6-0", "arm64");
    }

    /// <summary>The next download of kubelet gets this many bytes, and then nothing until its client gives up.</summary>
    public void StallKubelet(int after)
    {
        Fault = context => context.Request.Path == Kubelet ? StallAsync(context) : null;

        async Task StallAsync(HttpContext context)
        {
            Fault = _ => null;
            context.Response.ContentLength = Files[Kubelet].Length;
            await context.Response.Body.WriteAsync(Files[Kubelet].AsMemory(0, after));
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        }
    }

    /// <summary>Lists the tags of a project, as GitHub answers git.</summary>
    public void AddTags(string project, params string[] tags) =>
        Add(
            $"/github.com/{project}.git/info/refs",
            "001e# service=git-upload-pack\n0000"
                + string.Concat(tags.Select(tag => $"0040{new string('a', 40)} refs/tags/{tag}\n"))
                + "0000"
        );

    public string Add(string path, string text) => Sum(Files[path] = Encoding.UTF8.GetBytes(text));

    public void AddArchive(string path, string extension, TarFiles files) =>
        Add($"{path}.{extension}", $"{Sum(Files[path] = files.TarGz())}  {Path.GetFileName(path)}\n");

    /// <summary>With an index if there are several architectures. Returns the digest of the tag.</summary>
    public string AddImage(string name, params string[] architectures)
    {
        var repository = $"/v2/{name.Split(':')[0]}";
        var manifests = architectures.Select(a =>
            Store(
                "manifests",
                new
                {
                    config = Store("blobs", new Platform("linux", a)),
                    layers = new[] { Store("blobs", "base"), Store("blobs", $"{name} {a}") },
                }
            ) with
            {
                Platform = new("linux", a),
            }
        );
        var top = architectures.Length == 1 ? manifests.Single() : Store("manifests", new { manifests });
        Files[$"{repository}/manifests/{name.Split(':')[1]}"] = Files[$"{repository}/manifests/{top.Digest}"];
        return top.Digest;

        Stored Store(string kind, object value)
        {
            var content = JsonSerializer.SerializeToUtf8Bytes(value, JsonSerializerOptions.Web);
            Files[$"{repository}/{kind}/sha256:{Sum(content)}"] = content;
            return new($"sha256:{Sum(content)}", content.Length, null);
        }
    }

    private void AddRelease(int minor, int patch, string constants)
    {
        var version = $"v1.{minor}.{patch}";
        Add($"/dl.k8s.io/release/stable-1.{minor}.txt", version);
        Add(ConstantsPath(version), constants);
        foreach (var name in new[] { "kubeadm", "kubelet", "kubectl" })
        {
            var path = $"/dl.k8s.io/release/{version}/bin/linux/arm64/{name}";
            Add($"{path}.sha256", Add(path, $"program {name}"));
        }

        AddArchive(
            $"/github.com/kubernetes-sigs/cri-tools/releases/download/v1.{minor}.0/crictl-v1.{minor}.0-linux-arm64.tar.gz",
            "sha256",
            new TarFiles().With("crictl", "c")
        );
    }

    private Task AnswerAsync(HttpContext context)
    {
        var (path, headers) = (context.Request.Path.Value!, context.Request.Headers);
        Requests.Enqueue((path, headers.Range.ToString(), headers.Authorization.ToString()));
        return Fault(context)
            ?? (
                Files.TryGetValue(path, out var content) ? Results.Bytes(content, enableRangeProcessing: true) : Results.NotFound()
            ).ExecuteAsync(context);
    }

    private sealed record Platform(string Os, string Architecture);

    private sealed record Stored(string Digest, int Size, Platform? Platform);
}
