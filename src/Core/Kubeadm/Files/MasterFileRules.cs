using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Checks the files of a cluster's settings. Masters also refuse to replace a file that the cluster does not use.</summary>
internal static partial class MasterFileRules
{
    public const string Field = "files";
    public const int MaxFiles = 20;
    public const int MaxKiB = 256;

    private static readonly string[] Roots =
    [
        "/etc",
        "/opt",
        "/srv",
        "/var",
        "/data",
        "/mnt",
        "/home",
        "/root",
        "/usr/local/etc",
        "/usr/local/share",
        "/usr/share/ca-certificates",
    ];

    private static readonly string[] Reserved =
    [
        SettingFiles.Folder,
        "/etc/kubernetes/manifests",
        "/etc/kubernetes/tmp",
        "/etc/clusterpanel",
        "/etc/cni",
        "/etc/containerd",
        "/etc/docker",
        "/etc/systemd",
        "/etc/ssh",
        "/etc/security",
        "/etc/default",
        "/etc/sysconfig",
        "/etc/ssl/certs/ca-certificates.crt",
        "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/pki/ca-trust/extracted",
        "/opt/cni",
        "/var/lib/clusterpanel",
        "/var/lib/clusterpanel-data",
        "/var/lib/containerd",
        "/var/lib/docker",
        "/var/lib/etcd",
        "/var/lib/kubelet",
        "/var/log",
        "/var/run",
        "/var/spool",
        "/var/tmp",
    ];

    /// <summary>True for a path that a file of the settings can have.</summary>
    public static bool IsAllowed(string path) =>
        PlainPath().IsMatch(path)
        && Roots.Any(r => path.StartsWith(r + "/", StringComparison.Ordinal))
        && !Reserved.Any(r => PodPaths.IsIn(path, r) || PodPaths.IsIn(r, path))
        && !SystemFile().IsMatch(path)
        && !IsKubeadms(path);

    /// <summary>True for kubeadm's certificates, keys and kubeconfigs, and for their folders.</summary>
    public static bool IsKubeadms(string path) => KubeadmFile().IsMatch(path);

    public static IEnumerable<FieldError> Check(ClusterSettings settings)
    {
        var files = settings.Files ?? [];
        var errors = files.Count > MaxFiles ? [FileMessages.TooManyFiles(MaxFiles)] : files.Select((f, i) => WhyNot(f, files.Take(i)));
        return errors.OfType<Message>().Select(e => new FieldError(Field, e));
    }

    private static Message? WhyNot(MasterFile file, IEnumerable<MasterFile> earlier) =>
        !PlainPath().IsMatch(file.Path) ? FileMessages.FilePathInvalid(InputText.Shown(file.Path))
        : !IsAllowed(file.Path) ? FileMessages.FilePathReserved(file.Path)
        : earlier.Any(e => PodPaths.IsIn(e.Path, file.Path) || PodPaths.IsIn(file.Path, e.Path)) ? FileMessages.FilePathTwice(file.Path)
        : file.Content.Content?.Length > MaxKiB * 1024 ? FileMessages.FileTooLarge(file.Path, MaxKiB)
        : null;

    // Scripts use it without quotation marks.
    [GeneratedRegex(@"^(?=.{2,200}\z)(?:/[A-Za-z0-9_][A-Za-z0-9_.+-]*)+\z", RegexOptions.CultureInvariant)]
    private static partial Regex PlainPath();

    // What lies directly in /etc, unless it is a document, and folders of which the system reads every file.
    [GeneratedRegex(
        @"^/etc/(?:[^/]+(?<!\.(?:ya?ml|json|pem|crt|key|csv))\z|crictl\.yaml\z|cron|(?!kubernetes/).*\.d/)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex SystemFile();

    [GeneratedRegex(
        @"^/etc/kubernetes/(?:(?:(?:super-)?admin|(?:bootstrap-)?kubelet|controller-manager|scheduler)\.conf|pki(?:/etcd)?|"
            + @"pki/(?:ca|sa|apiserver(?:-(?:etcd|kubelet)-client)?|front-proxy-(?:ca|client)|etcd/(?:ca|server|peer|healthcheck-client))"
            + @"\.(?:crt|key|pub))\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex KubeadmFile();
}
