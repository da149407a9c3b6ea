using System.Globalization;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>
/// The fields of the documents that a user's own kubeadm configuration can contain. In the tables, each line is a type with its fields. The
/// number after <c>@</c> is the first minor version with the field, and the value after <c>=</c> is what every cluster of the panel has.
/// </summary>
/// <remarks>
/// Sources: the types in <c>cmd/kubeadm/app/apis/kubeadm</c>, <c>k8s.io/kubelet/config/v1beta1</c> and
/// <c>k8s.io/kube-proxy/config/v1alpha1</c>. The panel determines what its steps, its certificates and its load balancer depend on.
/// </remarks>
internal sealed class ConfigurationFields
{
    public const string Init = "InitConfiguration",
        Join = "JoinConfiguration",
        Cluster = "ClusterConfiguration",
        Kubelet = "KubeletConfiguration",
        KubeProxy = "KubeProxyConfiguration";

    private const string Node = """
        panel dryRun=false nodeRegistration.name nodeRegistration.criSocket nodeRegistration.imagePullPolicy=IfNotPresent
        panel nodeRegistration.imagePullSerial=true nodeRegistration.kubeletExtraArgs.node-ip nodeRegistration.kubeletExtraArgs.config
        panel nodeRegistration.kubeletExtraArgs.hostname-override nodeRegistration.kubeletExtraArgs.container-runtime-endpoint
        panel nodeRegistration.kubeletExtraArgs.kubeconfig nodeRegistration.kubeletExtraArgs.bootstrap-kubeconfig
        panel nodeRegistration.kubeletExtraArgs.cgroup-driver nodeRegistration.kubeletExtraArgs.pod-infra-container-image
        refused patches
        arguments nodeRegistration.kubeletExtraArgs
        texts nodeRegistration.ignorePreflightErrors
        text nodeRegistration.taints[].key nodeRegistration.taints[].value nodeRegistration.taints[].effect
        any nodeRegistration.taints[].timeAdded
        duration timeouts.controlPlaneComponentHealthCheck timeouts.discovery@31 timeouts.etcdAPICall@31 timeouts.kubeletHealthCheck@31
        duration timeouts.kubernetesAPICall@31 timeouts.tlsBootstrap@31 timeouts.upgradeManifests@31
        """;

    private static readonly Dictionary<string, ConfigurationFields> Kinds = new(StringComparer.Ordinal)
    {
        [Init] = new(Node, "panel bootstrapTokens certificateKey localAPIEndpoint", "addOns skipPhases"),
        [Join] = new(Node, "panel caCertPath=/etc/kubernetes/pki/ca.crt controlPlane discovery", "refused skipPhases"),
        [Cluster] = new(
            """
            panel kubernetesVersion controlPlaneEndpoint imageRepository clusterName certificatesDir=/etc/kubernetes/pki
            panel networking.dnsDomain networking.podSubnet networking.serviceSubnet useHyperKubeImage=false
            panel dns.type=CoreDNS dns.imageRepository dns.imageTag certificateValidityPeriod caCertificateValidityPeriod
            panel etcd.local.dataDir=/var/lib/etcd etcd.local.imageRepository etcd.local.imageTag etcd.local.peerCertSANs
            panel etcd.local.serverCertSANs
            refused etcd.external
            addOns dns.disabled proxy.disabled
            texts apiServer.certSANs
            duration apiServer.timeoutForControlPlane
            gates featureGates
            text encryptionAlgorithm@31
            arguments apiServer.extraArgs controllerManager.extraArgs etcd.local.extraArgs scheduler.extraArgs
            text apiServer.extraEnvs[].name@31 apiServer.extraEnvs[].value@31 controllerManager.extraEnvs[].name@31
            text controllerManager.extraEnvs[].value@31 etcd.local.extraEnvs[].name@31 etcd.local.extraEnvs[].value@31
            text scheduler.extraEnvs[].name@31 scheduler.extraEnvs[].value@31
            any apiServer.extraEnvs[].valueFrom@31 controllerManager.extraEnvs[].valueFrom@31 etcd.local.extraEnvs[].valueFrom@31
            any scheduler.extraEnvs[].valueFrom@31
            text apiServer.extraVolumes[].name apiServer.extraVolumes[].hostPath apiServer.extraVolumes[].mountPath
            text apiServer.extraVolumes[].pathType controllerManager.extraVolumes[].name controllerManager.extraVolumes[].hostPath
            text controllerManager.extraVolumes[].mountPath controllerManager.extraVolumes[].pathType scheduler.extraVolumes[].name
            text scheduler.extraVolumes[].hostPath scheduler.extraVolumes[].mountPath scheduler.extraVolumes[].pathType
            flag apiServer.extraVolumes[].readOnly controllerManager.extraVolumes[].readOnly scheduler.extraVolumes[].readOnly
            """,
            // kubelet's probes and joining nodes send anonymous requests.
            Arguments(
                "apiServer",
                """
                advertise-address anonymous-auth=true client-ca-file enable-bootstrap-token-auth etcd-cafile etcd-certfile etcd-keyfile
                etcd-servers kubelet-client-certificate kubelet-client-key proxy-client-cert-file proxy-client-key-file
                requestheader-client-ca-file secure-port service-account-key-file service-account-signing-key-file service-cluster-ip-range
                tls-cert-file tls-private-key-file
                """
            ),
            // The renewal of certificates waits for both components at their usual ports.
            Arguments(
                "controllerManager",
                """
                authentication-kubeconfig authorization-kubeconfig client-ca-file cluster-cidr cluster-name cluster-signing-cert-file
                cluster-signing-duration cluster-signing-key-file experimental-cluster-signing-duration kubeconfig
                requestheader-client-ca-file root-ca-file secure-port=10257 service-account-private-key-file service-cluster-ip-range
                """
            ),
            Arguments("scheduler", "authentication-kubeconfig authorization-kubeconfig kubeconfig secure-port=10259"),
            Arguments(
                "etcd.local",
                """
                advertise-client-urls cert-file client-cert-auth data-dir initial-advertise-peer-urls initial-cluster
                initial-cluster-state key-file listen-client-urls listen-peer-urls name peer-cert-file peer-client-cert-auth
                peer-key-file peer-trusted-ca-file quota-backend-bytes trusted-ca-file
                """
            )
        ),
        [Kubelet] = new(
            """
            panel address=0.0.0.0 port=10250 cgroupDriver clusterDNS clusterDomain containerRuntimeEndpoint imageServiceEndpoint
            panel failCgroupV1 authentication.x509.clientCAFile=/etc/kubernetes/pki/ca.crt rotateCertificates=true serverTLSBootstrap=false
            panel staticPodPath=/etc/kubernetes/manifests tlsCertFile tlsPrivateKeyFile enableServer=true enableDebuggingHandlers=true
            panel podCIDR registerNode=true runOnce=false podLogsDir=/var/log/pods
            flag authentication.anonymous.enabled authentication.webhook.enabled enableContentionProfiling cgroupsPerQOS cpuCFSQuota
            flag serializeImagePulls enableControllerAttachDetach protectKernelDefaults makeIPTablesUtilChains failSwapOn
            flag kernelMemcgNotification enableSystemLogHandler enableSystemLogQuery@27 enableProfilingHandler@20
            flag enableDebugFlagsHandler@20 seccompDefault@22 localStorageCapacityIsolation@25 singleProcessOOMKill@32
            flag mergeDefaultEvictionSettings@32
            duration authentication.webhook.cacheTTL authorization.webhook.cacheAuthorizedTTL authorization.webhook.cacheUnauthorizedTTL
            duration syncFrequency fileCheckFrequency httpCheckFrequency streamingConnectionIdleTimeout nodeStatusUpdateFrequency
            duration nodeStatusReportFrequency imageMinimumGCAge imageMaximumGCAge@29 volumeStatsAggPeriod cpuManagerReconcilePeriod
            duration runtimeRequestTimeout cpuCFSQuotaPeriod evictionPressureTransitionPeriod containerLogMonitorInterval@30
            duration shutdownGracePeriod@20 shutdownGracePeriodCriticalPods@20 crashLoopBackOff.maxContainerRestartPeriod@32
            number readOnlyPort registryPullQPS registryBurst eventRecordQPS eventBurst healthzPort oomScoreAdj nodeLeaseDurationSeconds
            number imageGCHighThresholdPercent imageGCLowThresholdPercent maxPods podPidsLimit nodeStatusMaxImages maxOpenFiles kubeAPIQPS
            number kubeAPIBurst maxParallelImagePulls@27 evictionMaxPodGracePeriod podsPerCore iptablesMasqueradeBit iptablesDropBit
            number containerLogMaxFiles containerLogMaxWorkers@30 reservedMemory[].numaNode@21 userNamespaces.idsPerPod@33
            number shutdownGracePeriodByPodPriority[].priority@22 shutdownGracePeriodByPodPriority[].shutdownGracePeriodSeconds@22
            fraction memoryThrottlingFactor@22
            text authorization.mode tlsMinVersion healthzBindAddress kubeletCgroups systemCgroups cgroupRoot cpuManagerPolicy hairpinMode
            text memoryManagerPolicy@21 topologyManagerPolicy topologyManagerScope@20 resolvConf contentType containerLogMaxSize
            text configMapAndSecretChangeDetectionStrategy reservedSystemCPUs@17 showHiddenMetricsForVersion systemReservedCgroup
            text kubeReservedCgroup volumePluginDir providerID memorySwap.swapBehavior@22 imagePullCredentialsVerificationPolicy@33
            text memoryReservationPolicy@36 staticPodURL registerWithTaints[].key@22 registerWithTaints[].value@22
            text registerWithTaints[].effect@22
            texts tlsCipherSuites enforceNodeAllocatable allowedUnsafeSysctls preloadedImagesVerificationAllowlist@33
            map qosReserved evictionHard evictionSoft evictionSoftGracePeriod evictionMinimumReclaim systemReserved kubeReserved
            map cpuManagerPolicyOptions@22 topologyManagerPolicyOptions@26 reservedMemory[].limits@21
            gates featureGates
            any logging staticPodURLHeader tracing@25 registerWithTaints[].timeAdded@22
            """
        ),
        [KubeProxy] = new(
            """
            panel clientConnection.kubeconfig=/var/lib/kube-proxy/kubeconfig.conf clusterCIDR hostnameOverride mode
            flag bindAddressHardFail@20 enableProfiling iptables.masqueradeAll iptables.localhostNodePorts@26 ipvs.strictARP
            flag nftables.masqueradeAll@29 conntrack.tcpBeLiberal@29
            duration iptables.syncPeriod iptables.minSyncPeriod ipvs.syncPeriod ipvs.minSyncPeriod ipvs.tcpTimeout@18 ipvs.tcpFinTimeout@18
            duration ipvs.udpTimeout@18 nftables.syncPeriod@29 nftables.minSyncPeriod@29 conntrack.tcpEstablishedTimeout
            duration conntrack.tcpCloseWaitTimeout conntrack.udpTimeout@29 conntrack.udpStreamTimeout@29 configSyncPeriod udpIdleTimeout
            number clientConnection.burst oomScoreAdj iptables.masqueradeBit nftables.masqueradeBit@29 conntrack.maxPerCore conntrack.min
            fraction clientConnection.qps
            text bindAddress healthzBindAddress metricsBindAddress portRange ipvs.scheduler showHiddenMetricsForVersion
            text detectLocalMode@18 detectLocal.bridgeInterface@22 detectLocal.interfaceNamePrefix@22
            text clientConnection.acceptContentTypes clientConnection.contentType
            texts ipvs.excludeCIDRs nodePortAddresses
            gates featureGates
            any logging@28 winkernel windowsRunAsService@32
            """
        ),
        // Upgrades and resets are deployments with options of their own.
        ["UpgradeConfiguration"] = new(
            """
            panel diff plan timeouts apply.kubernetesVersion apply.allowExperimentalUpgrades apply.allowRCUpgrades apply.certificateRenewal
            panel apply.dryRun=false apply.etcdUpgrade apply.forceUpgrade apply.ignorePreflightErrors apply.printConfig apply.skipPhases
            panel apply.imagePullPolicy=IfNotPresent apply.imagePullSerial=true node.certificateRenewal node.dryRun=false node.etcdUpgrade
            panel node.ignorePreflightErrors node.skipPhases node.imagePullPolicy=IfNotPresent node.imagePullSerial=true
            refused apply.patches node.patches
            """
        ),
        ["ResetConfiguration"] = new(
            "panel certificatesDir=/etc/kubernetes/pki cleanupTmpDir criSocket dryRun=false force ignorePreflightErrors skipPhases",
            "panel timeouts unmountFlags"
        ),
    };

    private readonly Dictionary<string, ConfigurationField> _fields = new(StringComparer.Ordinal);

    // The maps and lists that contain the fields. A list ends with brackets.
    private readonly HashSet<string> _parents = new(StringComparer.Ordinal);

    private ConfigurationFields(params string[] tables)
    {
        foreach (var words in tables.SelectMany(t => t.Split('\n')).Select(l => l.Split(' ')))
        {
            var type = Enum.Parse<ConfigurationFieldType>(words[0], ignoreCase: true);
            foreach (var word in words[1..])
            {
                var parts = word.Split('=', 2);
                var names = parts[0].Split('@');
                var since = names.Length > 1 ? int.Parse(names[1], CultureInfo.InvariantCulture) : 0;
                _fields.Add(names[0], new(type, since, parts.ElementAtOrDefault(1)));
                for (var end = names[0].LastIndexOf('.'); end > 0; end = names[0].LastIndexOf('.', end - 1))
                {
                    _parents.Add(names[0][..end]);
                }
            }
        }
    }

    /// <summary>The kinds of documents.</summary>
    public static IEnumerable<string> Names => Kinds.Keys;

    /// <summary>The fields of a kind, or null if a configuration cannot contain it.</summary>
    public static ConfigurationFields? Of(string kind) => Kinds.GetValueOrDefault(kind);

    /// <summary>The field at a path such as <c>apiServer.extraVolumes[].name</c>, or null.</summary>
    public ConfigurationField? Find(string path) => _fields.GetValueOrDefault(path);

    /// <summary>True for a map that contains fields.</summary>
    public bool IsMap(string path) => _parents.Contains(path);

    /// <summary>True for a list of maps.</summary>
    public bool IsList(string path) => _parents.Contains(path + "[]");

    /// <summary>The field of the same map that a misspelled path probably stands for, or null.</summary>
    public string? Similar(string path)
    {
        var parent = path[..(path.LastIndexOf('.') + 1)];
        var siblings = _fields
            .Keys.Concat(_parents.Select(p => p.TrimEnd('[', ']')))
            .Where(k => k.StartsWith(parent, StringComparison.Ordinal) && k.IndexOf('.', parent.Length) < 0)
            .Select(k => k[parent.Length..]);
        return InputText.Similar(InputText.Shown(path[parent.Length..]), siblings) is { } name ? parent + name : null;
    }

    // The arguments of a component that the panel or kubeadm determines.
    private static string Arguments(string component, string names) =>
        "panel " + string.Join(' ', names.Split([' ', '\n']).Select(n => $"{component}.extraArgs.{n}"));
}
