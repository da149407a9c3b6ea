using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Edits;

/// <summary>The differences that nobody has made by hand: they come from Kubernetes, from an earlier kubeadm or from the panel.</summary>
internal static partial class ExpectedDifferences
{
    /// <summary>The others among the differences of one object.</summary>
    public static List<Difference> Remove(List<Difference> differences, ClusterSpec spec, NodeFiles files)
    {
        // A stopped change leaves the panel's own flags. The next change of settings completes or removes them.
        var auditIsUnfinished = differences.Exists(d => d.Key == "--audit-policy-file" && IsPanels(d));
        // kubeadm copies the host's other variables for proxies into the pods. Alone, they have no effect.
        var hasProxy = differences.Exists(d => d.Key.ToLowerInvariant() is "[name=http_proxy]" or "[name=https_proxy]");
        var hardeningIsUnfinished = differences.Exists(d => IsHardeningsCiphers(d, differences, spec, files));
        return differences.FindAll(d =>
            !(
                IsPanels(d)
                || (hardeningIsUnfinished && IsOfHardening(d))
                || (d is { Target: KubeadmPatches.Kubelet, Node: { } node } && spec.HasMissedSettings(node))
                || (auditIsUnfinished && d.Key.StartsWith("--audit-log-", StringComparison.Ordinal))
                || (!hasProxy && d.Expected is null && d.Key.EndsWith("_proxy]", StringComparison.OrdinalIgnoreCase))
                || Bookkeeping().IsMatch(d.Field)
                || (d.IsImage ? IsOfUpgrade(d, files) : IsUsual(d, spec, files))
            )
        );
    }

    private static bool IsPanels(Difference d) =>
        d.Key.StartsWith("[name=clusterpanel-", StringComparison.Ordinal)
        || (d.IsFlag && PanelsFlag().IsMatch($"{d.Key}={(d.Actual is null ? d.ExpectedMeaning : d.ActualMeaning)}"));

    // Owners copy the same ciphers from guides, so in a cluster without hardening, another trace of the panel must be beside them.
    private static bool IsHardeningsCiphers(Difference d, List<Difference> all, ClusterSpec spec, NodeFiles files)
    {
        var only = d.Expected is null ? d.Actual : d.Expected;
        var ciphers = string.Join(',', only?.Items?.Select(item => item.Value) ?? []);
        if ((d.Expected is null) == (d.Actual is null) || ciphers != HardenedSettings.CipherList)
        {
            return false;
        }

        return spec.Hardening is not null
            || all.Exists(other => other.Path is ["kubeReserved", ..])
            || files.Sections[ChangedComponents.ApiServer].Any(text => text.Contains(SettingFiles.Folder, StringComparison.Ordinal));
    }

    private static bool IsOfHardening(Difference d) =>
        d.IsFlag
            ? d.Key == "--cipher-suites" || HardenedSettings.StandardFlags.Contains(d.Key[2..])
            : d is { Target: KubeadmPatches.Kubelet, Path: [var field, ..] } && HardenedSettings.KubeletFields.Contains(field);

    // An upgrade changes the repository before the images, gives etcd a patch of its own, and never an older one.
    private static bool IsOfUpgrade(Difference d, NodeFiles files)
    {
        var (expected, actual) = (Path.GetFileName(d.ExpectedMeaning), Path.GetFileName(d.ActualMeaning));
        var isUpgrading = files.Kubeadms.Count > 1;
        var isSame = expected == actual || d.Key == "imageRepository";
        return (isSame && (isUpgrading || files.Repository is null))
            || (d.Target == ChangedComponents.Etcd && (isUpgrading || files.Sections.Contains("upgraded")) && Tag(actual) >= Tag(expected));

        static Version? Tag(string image) => Version.TryParse(image.Split(':', '-').ElementAtOrDefault(1), out var tag) ? tag : null;
    }

    private static bool IsUsual(Difference d, ClusterSpec spec, NodeFiles files) =>
        d.Target switch
        {
            KubeadmPatches.Kubelet or Difference.KubeletMap => IsUsualForKubelet(d, spec, files),
            Difference.ProxyMap => IsZero(d),
            // Earlier versions of kubeadm store this default when they write the manifest.
            Difference.ClusterMap when d is { Key: "--authorization-mode", Expected: null } => d.ActualMeaning == "[Node,RBAC]",
            Difference.ClusterMap => OtherChangesPattern().IsMatch(d.Field) || d is { Key: "encryptionAlgorithm", Actual: null },
            ChangedComponents.Etcd => IsUsualForEtcd(d, files),
            // kubeadm mounts the folders of certificates that the host has at the time.
            _ => d.Path is [ObjectShape.Volumes, _] && (d.Expected is null || d.Actual is null) && CertificateVolume().IsMatch(d.Key),
        };

    private static bool IsUsualForKubelet(Difference d, ClusterSpec spec, NodeFiles files) =>
        d.Field switch
        {
            "resolvConf" when d is { Node: not null, Expected: not null, Actual.Value: "" or "/etc/resolv.conf" } => false,
            // The usual values of these fields depend on the host, and on the kubeadm that has written the file.
            "resolvConf" => new[] { d.ExpectedMeaning, d.ActualMeaning }.All(path =>
                path is "" or "/etc/resolv.conf" or "/run/systemd/resolve/resolv.conf"
            ),
            "containerRuntimeEndpoint" => d.ActualMeaning.Length == 0
                || InRun(d.ActualMeaning) == InRun(ContainerRuntimes.Of(spec).Socket(files.Version)),
            "failCgroupV1" => true,
            _ => IsZero(d) && (d.Path is ["logging", ..] || (d.Expected ?? d.Actual)?.Value == "0s"),
        };

    // kubeadm's default socket is in /var/run, which is a link.
    private static string InRun(string socket) => socket.Replace("/var/run/", "/run/", StringComparison.Ordinal);

    // kubeadm writes the fields that are not set, and each version has others.
    private static bool IsZero(Difference d) =>
        (d.Expected is null || d.Actual is null)
        && d.ExpectedMeaning + d.ActualMeaning is "0" or "false"
        && d.Path is not ["featureGates", _];

    private static bool IsUsualForEtcd(Difference d, NodeFiles files)
    {
        // An upgrade that keeps etcd's image keeps its manifest, which then lacks what later versions of kubeadm add.
        var isOfEarlierKubeadm = d.Actual is null
            ? d.Path is ["spec" or "metadata", ..] || d.Key.StartsWith("--experimental-", StringComparison.Ordinal)
            : d.Key == "priorityClassName";
        return d.Key is "--initial-cluster" or "--initial-cluster-state" or "--force-new-cluster"
            || Upgrades.EtcdUpdate.EarlySnapshot == $"{d.Key}={d.ActualMeaning.Trim('[', ']')}"
            // The panel's workarounds: see KubeadmPatches.
            || d.Path is [.., "httpGet", "path"] or [.., "requests", "ephemeral-storage"]
            || (isOfEarlierKubeadm && files.Sections.Contains("upgraded"));
    }

    [GeneratedRegex(
        $@"^--(?:audit-policy-file=\[{SettingFiles.Folder}/audit-policy-[0-9a-f]+\.yaml"
            + $@"|{HardenedSettings.AdmissionFlag}=\[{SettingFiles.Folder}/admission-[0-9a-f]+\.yaml"
            + $@"|{EncryptionSettings.Flag}=\[(?:{EncryptionSettings.Encrypting}|{EncryptionSettings.Decrypting}))]\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex PanelsFlag();

    // What the API server, controllers and kubectl record. An upgrade keeps the replicas, and config.conf is compared field by field.
    [GeneratedRegex(
        @"^(?:status\b|metadata\.(?!labels|annotations)|(?:apiVersion|secrets|data\.config\.conf)\z"
            + @"|spec\.(?:replicas|clusterIPs|ipFamilies|template\.spec\.serviceAccount)\z)"
            + @"|annotations\.(?:(?:kubectl|deployment)\.kubernetes\.io/|deprecated\.daemonset|kubeadm\.kubernetes\.io/component-config)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Bookkeeping();

    // Upgrades and renewals write these fields, and the names depend on the masters that the cluster once had.
    [GeneratedRegex(
        @"^(?:kubernetesVersion|\w+ValidityPeriod|apiServer\.(?:certSANs|timeoutForControlPlane)|dns\.type|(?:dns|proxy)\.disabled)\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex OtherChangesPattern();

    [GeneratedRegex(
        @"^\[name=(?:etc-pki(?:-ca-trust|-tls-certs)?|(?:etc|usr(?:-local)?-share)-ca-certificates)]",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex CertificateVolume();
}
