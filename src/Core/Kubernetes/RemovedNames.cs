using System.Globalization;

namespace ClusterPanel.Core.Kubernetes;

/// <summary>
/// What Kubernetes has removed. Each line of a table is a minor version from which on the names after it are gone. The tables of
/// settings give an early answer and need not be complete, because deployments ask the package's programs.
/// </summary>
internal static class RemovedNames
{
    /// <summary>Flags of kubelet. Source: the changelogs of Kubernetes.</summary>
    public static readonly Dictionary<string, int> KubeletFlags = Read(
        """
        15 allow-privileged
        16 containerized
        23 seccomp-profile-root
        24 cni-bin-dir cni-cache-dir cni-conf-dir docker-endpoint dynamic-config-dir experimental-dockershim-root-directory
        24 image-pull-progress-deadline network-plugin network-plugin-mtu non-masquerade-cidr
        25 experimental-kernel-memcg-notification
        26 add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output skip-headers
        26 skip-log-headers stderrthreshold
        27 container-runtime
        30 azure-container-registry-config
        31 iptables-drop-bit iptables-masquerade-bit keep-terminated-pod-volumes
        34 cloud-config register-schedulable
        35 pod-infra-container-image
        37 application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace enable-load-reader
        37 event-storage-age-limit event-storage-event-limit global-housekeeping-interval log-cadvisor-usage machine-id-file
        37 storage-driver-buffer-duration storage-driver-db storage-driver-host storage-driver-password storage-driver-secure
        37 storage-driver-table storage-driver-user
        """
    );

    /// <summary>
    /// Flags of the API server, the controller manager and the scheduler, or of the one before the dot. Source: Kubernetes' changelogs.
    /// </summary>
    public static readonly Dictionary<string, int> ControlPlaneFlags = Read(
        """
        22 kubelet-https
        23 policy-config-file
        24 address insecure-bind-address insecure-port port
        25 enable-swagger-ui experimental-cluster-signing-duration experimental-encryption-provider-config service-account-api-audiences
        26 add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output skip-headers
        26 skip-log-headers stderrthreshold
        27 enable-taint-manager pod-eviction-timeout
        33 apiServer.cloud-config apiServer.cloud-provider
        37 concurrent-service-syncs
        """
    );

    /// <summary>
    /// Feature gates that people set for nodes, the control plane and kubeadm. Sources: the changelogs, and
    /// https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/.
    /// </summary>
    public static readonly Dictionary<string, int> FeatureGates = Read(
        """
        17 CustomPodDNS ExperimentalCriticalPodAnnotation HugePages KubeletPluginsWatcher PersistentLocalVolumes PodReadinessGates
        19 PodPriority ScheduleDaemonSetPods TaintNodesByCondition
        20 DynamicAuditing PodShareProcessNamespace
        21 HyperVContainer SupportIPVSProxyMode TaintBasedEvictions
        22 AttachVolumeLimit BlockVolume CSIBlockVolume CSIDriverRegistry EvenPodsSpread RotateKubeletClientCertificate
        22 TokenRequest TokenRequestProjection VolumePVCDataSource
        23 CRIContainerLogRotation CSINodeInfo NodeDisruptionExclusion RunAsGroup SCTPSupport ServiceNodeExclusion ServiceTopology
        23 RootCAConfigMap ServiceAppProtocol Sysctls VolumeSnapshotDataSource
        24 BoundServiceAccountTokenVolume CronJobControllerV2 NodeLease ServiceAccountIssuerDiscovery StartupProbe SupportNodePidsLimit
        24 SupportPodPidsLimit
        25 CSIServiceAccountToken EndpointSlice EndpointSliceProxying GenericEphemeralVolume HugePageStorageMediumSize IPv6DualStack
        25 ImmutableEphemeralVolumes RuntimeClass SetHostnameAsFQDN StreamingProxyRedirects TTLAfterFinished ValidateProxyRedirects
        25 VolumeSubpath VolumeSubpathEnvExpansion
        26 ConfigurableFSGroupPolicy CSIVolumeFSGroupPolicy CSRDuration DefaultPodTopologySpread DynamicKubeletConfig IndexedJob
        26 NonPreemptingPriority PodAffinityNamespaceSelector PodDisruptionBudget PodOverhead PreferNominatedNode SelectorIndex
        26 ServiceLBNodePortControl ServiceLoadBalancerClass SuspendJob UnversionedKubeletConfigMap
        27 CSIInlineVolume CSIMigration EphemeralContainers ExpandCSIVolumes ExpandInUsePersistentVolumes ExpandPersistentVolumes
        27 ControllerManagerLeaderMigration DaemonSetUpdateSurge LocalStorageCapacityIsolation NetworkPolicyEndPort
        27 StatefulSetMinReadySeconds
        28 CSIStorageCapacity DevicePlugins MixedProtocolLBService PodSecurity ServiceInternalTrafficPolicy
        29 CronJobTimeZone DownwardAPIHugePages GRPCContainerProbe JobTrackingWithFinalizers KubeletCredentialProviders
        29 LegacyServiceAccountTokenNoAutoGeneration ProbeTerminationGracePeriod SeccompDefault TopologyManager
        30 ExpandedDNSConfig IPTablesOwnershipCleanup KubeletPodResources KubeletPodResourcesGetAllocatable ProxyTerminatingEndpoints
        31 APIPriorityAndFairness ReadWriteOncePod RemoveSelfLink UpgradeAddonsBeforeControlPlane
        32 MinDomainsInPodTopologySpread NodeOutOfServiceVolumeDetach ServerSideApply ValidatingAdmissionPolicy
        33 AppArmor CPUManager EtcdLearnerMode
        34 PodDisruptionConditions
        35 SizeMemoryBackedVolumes WaitForAllControlPlaneComponents
        36 ControlPlaneKubeletLocalMode MemoryManager
        37 NodeLocalCRISocket PublicKeysECDSA
        38 DynamicResourceAllocation KubeletTracing MatchLabelKeysInPodAffinity PodSchedulingReadiness SeparateTaintEvictionController
        """
    );

    /// <summary>Admission plugins. Source: the API servers of these versions.</summary>
    public static readonly Dictionary<string, int> AdmissionPlugins = Read(
        """
        20 PodPreset
        25 PodSecurityPolicy
        31 PersistentVolumeLabel SecurityContextDeny
        """
    );

    /// <summary>
    /// Versions of APIs. Sources: https://kubernetes.io/docs/reference/using-api/deprecation-guide/, and kubeadm's documentation.
    /// </summary>
    public static readonly Dictionary<string, int> Apis = Read(
        """
        16 apps/v1beta1 apps/v1beta2 extensions/v1beta1
        22 admissionregistration.k8s.io/v1beta1 apiextensions.k8s.io/v1beta1 apiregistration.k8s.io/v1beta1
        22 kubeadm.k8s.io/v1beta1 rbac.authorization.k8s.io/v1beta1 scheduling.k8s.io/v1beta1
        25 batch/v1beta1 discovery.k8s.io/v1beta1 policy/v1beta1
        27 kubeadm.k8s.io/v1beta2
        37 kubeadm.k8s.io/v1beta3
        """
    );

    private static Dictionary<string, int> Read(string table) =>
        table
            .Split('\n')
            .Select(line => line.Split(' '))
            .SelectMany(words => words[1..].Select(name => (Name: name, Minor: int.Parse(words[0], CultureInfo.InvariantCulture))))
            .ToDictionary(n => n.Name, n => n.Minor, StringComparer.Ordinal);
}
