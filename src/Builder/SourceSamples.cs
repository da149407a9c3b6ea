using System.Text;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder;

/// <summary>Asks sources for small files. A person waits for the answer, so nothing is tried twice.</summary>
public sealed class SourceSamples(SourceClient client, Mirrors mirrors, Logins logins, TimeProvider time)
{
    // https://kubernetes.io/releases/
    private const int MaintainedMinors = 3;

    private readonly Downloader _downloader = new(new SignedInClient(client, logins), time, _ => { })
    {
        Tries = 1,
        Silence = TimeSpan.FromSeconds(15),
    };

    /// <summary>The newest patch of each supported minor version that the source has, newest first.</summary>
    /// <exception cref="SourceException">The source fails, or has none.</exception>
    public async Task<IReadOnlyList<KubernetesVersion>> VersionsAsync(CancellationToken cancellationToken)
    {
        // Upstream knows releases that this panel does not, and a copy of single versions lacks this file.
        var newest = await ReadVersionAsync(Upstream.Newest, cancellationToken);
        var minors = KubernetesReleases
            .Supported(time)
            .Select(r => r.Minor)
            .Union(newest is null ? [] : Enumerable.Range(newest.Minor - MaintainedMinors + 1, MaintainedMinors));
        var patches = await Task.WhenAll(minors.Select(m => ReadVersionAsync(Upstream.NewestPatch(m), cancellationToken)));
        return patches.OfType<KubernetesVersion>().Distinct().OrderDescending().ToList() is { Count: > 0 } found
            ? found
            : throw new SourceException(
                BuilderMessages.NoSupportedVersion(Mirrors.NameOf(mirrors.AddressOf(Upstream.Newest))),
                passes: false
            );
    }

    /// <inheritdoc cref="ISourceProbe.PatchesAsync"/>
    public async Task<IReadOnlyList<SeenVersion>> PatchesAsync(CancellationToken cancellationToken)
    {
        var patches = new NewestPatches(mirrors, _downloader);
        var found = await Task.WhenAll(PartLine.All.Select(line => patches.FindAsync(line, "amd64", cancellationToken)));
        return
        [
            .. PartLine
                .All.Zip(found)
                .Where(f => f.Second is not null)
                .Select(f => new SeenVersion(f.First.Part, f.Second!, time.GetUtcNow())),
        ];
    }

    /// <summary>Asks the source of each of upstream's servers for a part of the newest version.</summary>
    public async Task<IReadOnlyList<SourceTest>> TestAsync(CancellationToken cancellationToken)
    {
        var version = new KubernetesVersion(1, KubernetesReleases.Supported(time)[0].Minor, 0);
        try
        {
            version = await ReadVersionAsync(Upstream.Newest, cancellationToken) ?? version;
        }
        catch (SourceException)
        {
            // The first test reports it.
        }

        var versions = PartLine.For(version.Minor).ToDictionary(line => line.Key, line => line.Value.Oldest.ToString());
        var files = Upstream.Files(version, "amd64", new(version.ToString(), "amd64"), versions).ToList();
        return await Task.WhenAll(
            File("kubeadm, kubelet, kubectl", files.First(f => f.Kind == PartKind.Program).ChecksumUrl!),
            File("containerd, runc, CNI plugins, crictl", files.First(f => f.Kind == PartKind.Crictl).ChecksumUrl!),
            File(BuilderMessages.TagsAndManifests, Upstream.Constants(version), UnreadableTags),
            Image(BuilderMessages.KubernetesImages, $"registry.k8s.io/kube-apiserver:{version}"),
            Image(BuilderMessages.CalicoImages, $"quay.io/calico/node:v{versions[BuildRequest.Calico]}"),
            Image(BuilderMessages.FlannelImages, $"ghcr.io/flannel-io/flannel:v{versions[BuildRequest.Flannel]}"),
            Image(BuilderMessages.DockerHubImages, PackedManifest.Busybox)
        );

        Task<SourceTest> File(Message purpose, string url, Func<Uri, byte[], Message?>? problemOf = null) =>
            TestAsync(purpose, url["https://".Length..], mirrors.AddressOf(url), problemOf, cancellationToken);

        Task<SourceTest> Image(Message purpose, string name) =>
            TestAsync(purpose, name, new Repository(name, mirrors).Manifest(null), null, cancellationToken);

        Message? UnreadableTags(Uri address, byte[] constants) =>
            KubeadmImages.AskForTags(KubeadmImages.ReadTags(Encoding.UTF8.GetString(constants), version), version) is { } advice
                ? BuilderMessages.TagsUnreadable(address, advice)
                : null;
    }

    private async Task<SourceTest> TestAsync(
        Message purpose,
        string name,
        Uri address,
        Func<Uri, byte[], Message?>? problemOf,
        CancellationToken cancellationToken
    )
    {
        var test = new SourceTest(purpose, name.Split('/')[0], Mirrors.NameOf(address), true, null);
        try
        {
            var sample = await _downloader.ReadAsync(Path.GetFileName(name), address, cancellationToken);
            return test with { Problem = problemOf?.Invoke(address, sample) };
        }
        catch (SourceException e)
        {
            return test with { Responds = e.IsMissing, Problem = e.IsMissing ? BuilderMessages.SampleMissing(address) : e.Reason };
        }
    }

    private async Task<KubernetesVersion?> ReadVersionAsync(string url, CancellationToken cancellationToken)
    {
        try
        {
            var text = Encoding.UTF8.GetString(
                await _downloader.ReadAsync(BuilderMessages.VersionList.English, mirrors.AddressOf(url), cancellationToken)
            );
            return KubernetesVersion.TryParse(text.Trim(), out var version) && version.Minor >= BuildOrder.OldestMinor ? version : null;
        }
        catch (SourceException e) when (e.IsMissing)
        {
            return null;
        }
    }
}
