using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder.Parts;

/// <summary>Where the projects publish their files, and which of their versions fit a version of Kubernetes.</summary>
internal static partial class Upstream
{
    public const string Newest = "https://dl.k8s.io/release/stable.txt";

    public const string GatewayApi = "gateway-api";

    private const string Raw = "https://raw.githubusercontent.com";
    private static readonly string[] Programs = ["kubeadm", "kubelet", "kubectl"];

    public static string NewestPatch(int minor) => $"https://dl.k8s.io/release/stable-1.{minor}.txt";

    public static string Constants(KubernetesVersion version) =>
        $"{Raw}/kubernetes/kubernetes/{version}/cmd/kubeadm/app/constants/constants.go";

    /// <summary>What git asks for. Unlike GitHub's API, it needs no token.</summary>
    public static string Tags(PartLine line) => $"https://github.com/{line.Project}.git/info/refs?service=git-upload-pack";

    public static string TraefikImage(string version) => $"docker.io/library/traefik:v{version}";

    /// <summary>The parts of a request that have a <see cref="PartLine"/>.</summary>
    public static IEnumerable<string> NamesIn(BuildRequest request)
    {
        string[] network = request.PodNetwork is BuildRequest.Calico or BuildRequest.Flannel ? [request.PodNetwork] : [];
        var addOns = BuildRequest.KnownAddOns.Intersect([.. request.AddOns, .. request.DefaultAddOns]);
        string[] crds = request.AddOns.Contains(BuildRequest.Traefik) ? [GatewayApi] : [];
        return ["crictl", "containerd", "runc", "cni-plugins", .. network, .. addOns, .. crds];
    }

    /// <summary>The part whose download follows a line. The CRDs of Gateway API are Traefik's download.</summary>
    public static string PartOf(PartLine line) => line.Part == GatewayApi ? BuildRequest.Traefik : line.Part;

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

        foreach (var name in NamesIn(request).Except([GatewayApi]))
        {
            // Traefik's download has only the CRDs. PackedManifest adds the rest.
            var download = name == BuildRequest.Traefik ? GatewayApi : name;
            yield return File(download, versions[download], arch) with
            {
                Name = name,
                Version = versions[name],
            };
        }
    }

    /// <summary>The download of one of <see cref="NamesIn"/>, except Traefik, which has only an image.</summary>
    public static Part File(string name, string version, string arch)
    {
        var project = PartLine.All.First(line => line.Part == name).Project;
        var release = $"https://github.com/{project}/releases/download/v{version}";
        var source = $"{Raw}/{project}/v{version}";
        return name switch
        {
            "crictl" => Archive(PartKind.Crictl, $"crictl-v{version}-linux-{arch}.tar.gz", "sha256"),
            // The other build needs a recent glibc.
            "containerd" => Archive(PartKind.Containerd, $"containerd-static-{version}-linux-{arch}.tar.gz", "sha256sum"),
            "runc" => new(PartKind.Runc, name, version, $"{release}/runc.{arch}") { ChecksumUrl = $"{release}/runc.sha256sum" },
            "cni-plugins" => Archive(PartKind.CniPlugins, $"cni-plugins-linux-{arch}-v{version}.tgz", "sha256"),
            BuildRequest.Calico => new(PartKind.PodNetwork, name, version, $"{source}/manifests/calico.yaml"),
            BuildRequest.Flannel => new(PartKind.PodNetwork, name, version, $"{release}/kube-flannel.yml"),
            AddOn.MetricsServer => new(PartKind.AddOn, name, version, $"{release}/components.yaml"),
            AddOn.LocalPath => new(PartKind.AddOn, name, version, $"{source}/deploy/local-path-storage.yaml"),
            AddOn.MetalLb => new(PartKind.AddOn, name, version, $"{source}/config/manifests/metallb-native.yaml"),
            GatewayApi => new(PartKind.AddOn, name, version, $"{release}/standard-install.yaml"),
            _ => throw new ArgumentOutOfRangeException(nameof(name), name, null),
        };

        Part Archive(PartKind kind, string file, string checksum) =>
            new(kind, name, version, $"{release}/{file}") { ChecksumUrl = $"{release}/{file}.{checksum}" };
    }

    /// <summary>The versions that the owner has fixed.</summary>
    /// <returns>Also the tags of <see cref="KubeadmImages.Names"/> that the owner has chosen.</returns>
    /// <exception cref="InvalidInputException">A choice is invalid.</exception>
    public static Dictionary<string, string> Fixed(int minor, IEnumerable<string> choices)
    {
        var lines = PartLine.For(minor);
        var versions = new Dictionary<string, string>(StringComparer.Ordinal);
        var runc = lines["runc"].Oldest.ToString();
        string[] names = [.. lines.Keys, .. KubeadmImages.Names];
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
