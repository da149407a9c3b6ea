using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using static ClusterPanel.Core.Clusters.HardeningProfile;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>What a <see cref="HardeningProfile"/> sets. Each flag and field gives way to the owner's own.</summary>
internal static class HardenedSettings
{
    public const string AdmissionFlag = "admission-control-config-file";
    public const string CiphersFlag = "tls-cipher-suites";
    public const int ShutdownSeconds = 30;

    private const int WithShutdown = 21;
    private const int WithPodSecurity = 25;

    // With forward secrecy and AEAD. Go 1.13, which Kubernetes 1.17 has, knows these names too.
    private static readonly string[] Ciphers =
    [
        .. from cipher in (string[])["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305"]
        from key in (string[])["ECDSA", "RSA"]
        select $"TLS_ECDHE_{key}_WITH_{cipher}",
    ];

    // The limits lie between the usual sizes of servers, so that another kernel does not change a node's reservation.
    private static readonly (int BelowGiB, int MiB)[] Reservations = [(3, 256), (6, 512), (12, 768), (24, 1024), (48, 1536)];
    private const int LargestReservation = 2048;

    public static string CipherList { get; } = string.Join(',', Ciphers);

    /// <summary>The flags that every level gives an API server.</summary>
    public static IReadOnlyList<string> StandardFlags { get; } = ["profiling", CiphersFlag, "kubelet-certificate-authority"];

    /// <summary>The fields that a level can give kubelet.</summary>
    public static IReadOnlyList<string> KubeletFields { get; } =
    ["tlsCipherSuites", "shutdownGracePeriod", "shutdownGracePeriodCriticalPods", "seccompDefault", "kubeReserved"];

    /// <summary>
    /// The namespaces of Kubernetes, the pod networks and the panel's add-ons, whose pods need more than baseline allows.
    /// </summary>
    public static IReadOnlyList<string> ExemptNamespaces { get; } =
    ["kube-system", "kube-flannel", "calico-system", "tigera-operator", "traefik", "local-path-storage"];

    /// <summary>An awk function that returns the MiB to reserve on a host with so many KiB.</summary>
    public static string ReservationFunction { get; } =
        "function reserved(kib) { return "
        + string.Concat(Reservations.Select(r => string.Create(CultureInfo.InvariantCulture, $"kib < {r.BelowGiB << 20} ? {r.MiB} : ")))
        + string.Create(CultureInfo.InvariantCulture, $"{LargestReservation} }}");

    private static string AdmissionPath { get; } = $"{SettingFiles.Folder}/admission-{SettingFiles.NameOf(Admission)}.yaml";

    private static string Admission =>
        $$"""
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
              - name: PodSecurity
                configuration:
                  apiVersion: pod-security.admission.config.k8s.io/v1
                  kind: PodSecurityConfiguration
                  defaults: {enforce: baseline, warn: baseline, audit: baseline}
                  exemptions: {namespaces: [{{string.Join(", ", ExemptNamespaces)}}]}

            """;

    /// <summary>The MiB to reserve on a host with so many bytes of memory.</summary>
    public static int ReservedMiB(long memoryBytes) =>
        Reservations.Where(r => memoryBytes < (long)r.BelowGiB << 30).Select(r => r.MiB).FirstOrDefault(LargestReservation);

    /// <summary>The profile with all settings that a version has.</summary>
    public static HardeningProfile? For(HardeningProfile? profile, KubernetesVersion version) =>
        profile is null
            ? null
            : profile with
            {
                KubernetesMinor = Math.Max(
                    version.Minor >= WithShutdown ? WithShutdown : 0,
                    profile.Level == HardeningLevel.Strict && version.Minor >= WithPodSecurity ? WithPodSecurity : 0
                ),
            };

    public static bool IsStrict(ClusterSettings settings) =>
        settings.Hardening is { Level: HardeningLevel.Strict, KubernetesMinor: >= WithPodSecurity };

    public static bool EnforcesBaseline(ClusterSpec spec) => IsStrict(spec) && !Mentions(spec, AdmissionFlag);

    public static bool DelaysShutdown(ClusterSpec spec) =>
        spec.Hardening?.KubernetesMinor >= WithShutdown && !Mentions(spec, "shutdownGracePeriod");

    public static bool ReservesMemory(ClusterSpec spec) =>
        spec.Hardening is not null
        && (OwnKubelet(spec).Find("kubeReserved.memory") ?? OwnKubelet(spec).Find("systemReserved.memory")) is null;

    /// <summary>The file for Pod Security, if the masters need it. Version 1.1 could keep its flag as an edit by hand.</summary>
    public static (string Path, string Text)? AdmissionFile(ClusterSpec spec) =>
        EnforcesBaseline(spec) || Mentions(spec, AdmissionPath) ? (AdmissionPath, Admission) : null;

    /// <summary>The flags of the static pods, each with the path of its component in the ClusterConfiguration.</summary>
    public static IEnumerable<(string Component, string Name, string Value)> Flags(ClusterSpec spec) =>
        spec.Hardening is null
            ? []
            :
            [
                .. from component in (string[])["apiServer", "controllerManager", "scheduler"]
                from flag in ((string, string)[])[("profiling", "false"), (CiphersFlag, CipherList)]
                select (component, flag.Item1, flag.Item2),
                .. EtcdNeedsTls13(spec) ? [] : new[] { ("etcd.local", "cipher-suites", CipherList) },
                ("apiServer", "kubelet-certificate-authority", "/etc/kubernetes/pki/ca.crt"),
                .. EnforcesBaseline(spec) ? [("apiServer", AdmissionFlag, AdmissionPath)] : Array.Empty<(string, string, string)>(),
            ];

    /// <summary>The patch of kubelet's configuration that precedes the owner's, without the reservation. Null if there is none.</summary>
    public static KubeadmPatch? KubeletPatch(ClusterSpec spec)
    {
        if (spec.Hardening is null)
        {
            return null;
        }

        (string Key, ConfigurationNode Node, bool IsSet)[] fields =
        [
            ("tlsCipherSuites", List(Ciphers.Select(Text)), true),
            ("shutdownGracePeriod", Text($"{ShutdownSeconds}s"), DelaysShutdown(spec)),
            ("shutdownGracePeriodCriticalPods", Text("10s"), DelaysShutdown(spec)),
            ("seccompDefault", Literal("true"), IsStrict(spec)),
        ];
        var patch = Map(fields.Where(f => f.IsSet && OwnKubelet(spec).Find(f.Key) is null).Select(f => (f.Key, f.Node)));
        return new(KubeadmPatches.Kubelet, patch.Fields!.Count > 0 ? ConfigurationText.Write([patch]) : "{}");
    }

    /// <summary>What a hardened cluster goes without, and why.</summary>
    public static IEnumerable<Message> Gaps(ClusterSpec spec) =>
        spec.Hardening is not { } profile
            ? []
            : new[]
            {
                profile.KubernetesMinor < WithShutdown ? HardeningMessages.NoShutdown(WithShutdown) : null,
                DelaysShutdown(spec) ? HardeningMessages.ShutdownNeedsSystemd : null,
                profile.Level == HardeningLevel.Strict && !IsStrict(spec) ? HardeningMessages.NoPodSecurity(WithPodSecurity) : null,
                IsStrict(spec) && !EnforcesBaseline(spec) ? HardeningMessages.OwnAdmission : null,
                spec.AuditLog is null && !Mentions(spec, "audit-policy-file") ? HardeningMessages.NoAuditLog : null,
                !spec.EncryptsSecrets && !Mentions(spec, EncryptionSettings.Flag) ? HardeningMessages.NoEncryption : null,
            }.OfType<Message>();

    // etcd then refuses a list of ciphers: https://github.com/etcd-io/etcd/pull/15156
    private static bool EtcdNeedsTls13(ClusterSpec spec) =>
        ComponentPaths.Of(spec, ChangedComponents.Etcd).Flags.Contains(("tls-min-version", "TLS1.3"))
        || (Mentions(spec, "ETCD_TLS_MIN_VERSION") && Mentions(spec, "TLS1.3"));

    private static ConfigurationNode OwnKubelet(ClusterSpec spec) =>
        OwnConfiguration.Document(spec.KubeadmConfiguration, ConfigurationFields.Kubelet, spec.Version);
}
