using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder.Parts;

/// <summary>Where the projects publish their files, and which of their versions fit a version of Kubernetes.</summary>
internal static partial class Upstream
{
    public const string Newest = "https://dl.k8s.io/release/stable.txt";

    private const string Raw = "https://raw.githubusercontent.com";
    private const string GatewayApi = "gateway-api";
    private static readonly string[] Programs = ["kubeadm", "kubelet", "kubectl"];

    public static string NewestPatch(int minor) => $"https://dl.k8s.io/release/stable-1.{minor}.txt";

    public static string Constants(KubernetesVersion version) =>
        $"{Raw}/kubernetes/kubernetes/{version}/cmd/kubeadm/app/constants/constants.go";

    public static IEnumerable<Part> Files(
        KubernetesVersion kubernetes,
        string arch,
        BuildRequest request,
        Dictionary<string, string> versions
    )
    {
        foreach (var name in Programs)
        {
            var url = $"https://dl.k8s.io/release/{kubernetes}/bin/linux/{arch}/{name}";
            yield return new(PartKind.Program, name, kubernetes.ToString()[1..], url) { ChecksumUrl = $"{url}.sha256" };
        }

        yield return Release(
            PartKind.Crictl,
            "crictl",
            "kubernetes-sigs/cri-tools",
            v => $"crictl-v{v}-linux-{arch}.tar.gz",
            f => $"{f}.sha256"
        );
        // The other build needs a recent glibc.
        yield return Release(
            PartKind.Containerd,
            "containerd",
            "containerd/containerd",
            v => $"containerd-static-{v}-linux-{arch}.tar.gz",
            f => $"{f}.sha256sum"
        );
        yield return Release(PartKind.Runc, "runc", "opencontainers/runc", _ => $"runc.{arch}", _ => "runc.sha256sum");
        yield return Release(
            PartKind.CniPlugins,
            "cni-plugins",
            "containernetworking/plugins",
            v => $"cni-plugins-linux-{arch}-v{v}.tgz",
            f => $"{f}.sha256"
        );
        var network = request.PodNetwork;
        if (network == BuildRequest.Calico)
        {
            yield return new(
                PartKind.PodNetwork,
                network,
                versions[network],
                $"{Raw}/projectcalico/calico/v{versions[network]}/manifests/calico.yaml"
            );
        }
        else if (network == BuildRequest.Flannel)
        {
            yield return Release(PartKind.PodNetwork, network, "flannel-io/flannel", _ => "kube-flannel.yml", null);
        }

        if (request.AddOns.Contains(BuildRequest.MetricsServer))
        {
            yield return Release(
                PartKind.AddOn,
                BuildRequest.MetricsServer,
                "kubernetes-sigs/metrics-server",
                _ => "components.yaml",
                null
            );
        }

        if (request.AddOns.Contains(BuildRequest.LocalPath))
        {
            var version = versions[BuildRequest.LocalPath];
            yield return new(
                PartKind.AddOn,
                BuildRequest.LocalPath,
                version,
                $"{Raw}/rancher/local-path-provisioner/v{version}/deploy/local-path-storage.yaml"
            );
        }

        // The download has only the CRDs. PackedManifest adds the rest.
        if (request.AddOns.Contains(BuildRequest.Traefik))
        {
            yield return Release(PartKind.AddOn, GatewayApi, "kubernetes-sigs/gateway-api", _ => "standard-install.yaml", null) with
            {
                Name = BuildRequest.Traefik,
                Version = versions[BuildRequest.Traefik],
            };
        }

        Part Release(PartKind kind, string name, string project, Func<string, string> fileOf, Func<string, string>? checksumOf)
        {
            var (folder, file) = ($"https://github.com/{project}/releases/download/v{versions[name]}/", fileOf(versions[name]));
            return new(kind, name, versions[name], folder + file) { ChecksumUrl = checksumOf is null ? null : folder + checksumOf(file) };
        }
    }

    /// <summary>The versions for a minor version of Kubernetes, unless the owner has chosen others.</summary>
    /// <returns>Also the tags of <see cref="KubeadmImages.Names"/> that the owner has chosen.</returns>
    /// <exception cref="InvalidInputException">A choice is invalid.</exception>
    public static Dictionary<string, string> Versions(int minor, IEnumerable<string> choices)
    {
        var versions = DefaultVersions.For(minor);
        var runc = versions["runc"];
        string[] names = [.. versions.Keys, .. KubeadmImages.Names];
        foreach (var choice in choices)
        {
            var name = choice.Split('=')[0];
            var match = (KubeadmImages.Names.Contains(name) ? TagPattern() : VersionPattern()).Match(choice);
            versions[name] =
                match.Success && names.Contains(name)
                    ? match.Groups[1].Value
                    : throw new InvalidInputException("with", BuilderMessages.PartVersionInvalid(InputText.Shown(choice), runc, names));
        }

        return versions;
    }

    [GeneratedRegex(@"^[a-z-]+=v?(\d+\.\d+\.\d+(?:-[a-z0-9.]+)?)\z", RegexOptions.ECMAScript)]
    private static partial Regex VersionPattern();

    // A tag stays as it was typed, because only some begin with a v.
    [GeneratedRegex(@"^[a-z]+=(v?\d[\w.-]{0,62})\z", RegexOptions.ECMAScript)]
    private static partial Regex TagPattern();
}
