using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class OwnConfigurationMistakesTests
{
    private const string Cluster = "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n",
        Init = "apiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\n",
        Join = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\n",
        Kubelet = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n";

    [Theory]
    [InlineData("just a text", "Document 1 of the kubeadm configuration has no fields. Start it with apiVersion and kind.")]
    [InlineData("apiServer: {}", "Document 1 of the kubeadm configuration has no kind.")]
    [InlineData(
        "apiVersion: apps/v1\nkind: Deployment",
        "The kubeadm configuration cannot contain the kind Deployment. Possible are InitConfiguration, JoinConfiguration, "
            + "ClusterConfiguration, KubeletConfiguration, KubeProxyConfiguration, UpgradeConfiguration, ResetConfiguration."
    )]
    [InlineData(
        "apiVersion: kubeadm.k8s.io/v1alpha3\nkind: ClusterConfiguration",
        "ClusterConfiguration cannot have the apiVersion kubeadm.k8s.io/v1alpha3. Possible are kubeadm.k8s.io/v1beta1, "
            + "kubeadm.k8s.io/v1beta2, kubeadm.k8s.io/v1beta3, kubeadm.k8s.io/v1beta4."
    )]
    [InlineData("kind: KubeletConfiguration", "KubeletConfiguration has no apiVersion. Possible are kubelet.config.k8s.io/v1beta1.")]
    [InlineData(Cluster + "---\n" + Cluster, "The kubeadm configuration has two documents of the kind ClusterConfiguration. Combine them.")]
    [InlineData(
        Cluster + "scheduler: {}\nscheduler: {}",
        "The kubeadm configuration cannot be read: scheduler occurs twice in the same map."
    )]
    [InlineData(
        Cluster + "dns: &b {}\nscheduler: *a",
        "The kubeadm configuration cannot be read: The alias (*name) in line 4 has no anchor (&name) before it."
    )]
    [InlineData(Cluster + "apiserver: {}", "ClusterConfiguration.apiserver does not exist. Its name is apiServer.")]
    [InlineData(
        Cluster + "apiServer: {extraArg: {}}",
        "ClusterConfiguration.apiServer.extraArg does not exist. The most similar field is apiServer.extraArgs."
    )]
    [InlineData(Cluster + "apiServer.extraArgs: {v: 4}", "ClusterConfiguration.\"apiServer.extraArgs\" does not exist.")]
    [InlineData(Cluster + "apiServer: yes", "ClusterConfiguration.apiServer must be a map.")]
    [InlineData(Cluster + "apiServer: {certSANs: a.example}", "ClusterConfiguration.apiServer.certSANs must be a list of texts.")]
    [InlineData(Cluster + "apiServer: {extraVolumes: {}}", "ClusterConfiguration.apiServer.extraVolumes must be a list of maps.")]
    [InlineData(
        Cluster + "apiServer: {extraArgs: [v]}",
        "ClusterConfiguration.apiServer.extraArgs must be a map of texts, or a list in which each item has a name and a value."
    )]
    [InlineData(
        Cluster + "apiServer: {extraArgs: {--v: 4}}",
        "ClusterConfiguration.apiServer.extraArgs has the argument \"--v\". Write its name without hyphens before it, for example v."
    )]
    [InlineData(
        Cluster + "apiServer: {extraArgs: [{name: v, value: 1}, {name: v, value: 2}]}",
        "ClusterConfiguration.apiServer.extraArgs.v occurs twice. kubeadm v1.20.2 supports each argument once."
    )]
    [InlineData(
        Cluster + "apiServer: {timeoutForControlPlane: 10 min}",
        "ClusterConfiguration.apiServer.timeoutForControlPlane must be a duration such as 1m30s."
    )]
    [InlineData(
        Cluster + "etcd: {external: {endpoints: [a]}}",
        "ClusterConfiguration.etcd.external is not possible: etcd runs on the cluster's masters."
    )]
    [InlineData(
        Cluster + "encryptionAlgorithm: ECDSA-P256",
        "ClusterConfiguration.encryptionAlgorithm exists from Kubernetes 1.31 on. This cluster gets v1.20.2."
    )]
    [InlineData(
        Init + "skipPhases: [addon, certs]",
        "InitConfiguration.skipPhases is not possible: the panel needs all phases of kubeadm. Only those of add-ons can be skipped."
    )]
    [InlineData(
        Init + "patches: {directory: /srv}",
        "InitConfiguration.patches is not possible, because hosts do not have the files with patches. "
            + "Put their texts into the setting Patches."
    )]
    [InlineData(Cluster + "dns: {disabled: 1}", "ClusterConfiguration.dns.disabled must be true or false.")]
    [InlineData(Kubelet + "maxPods: 1.5", "KubeletConfiguration.maxPods must be a whole number.")]
    [InlineData(
        Join + "nodeRegistration: {ignorePreflightErrors: [Swap, All]}",
        "JoinConfiguration.nodeRegistration.ignorePreflightErrors cannot be \"all\", which kubeadm refuses here. "
            + "Name each check, for example Swap."
    )]
    [InlineData(Kubelet + "maxPods: many", "KubeletConfiguration.maxPods must be a whole number.")]
    [InlineData(Kubelet + "failSwapOn: 'on'", "KubeletConfiguration.failSwapOn must be true or false.")]
    [InlineData(
        Kubelet + "featureGates: {A: 1}",
        "KubeletConfiguration.featureGates must be a map with true or false for each feature gate."
    )]
    [InlineData(Kubelet + "evictionHard: 5%", "KubeletConfiguration.evictionHard must be a map of texts.")]
    public void Read_Mistake_IsNamed(string text, string message)
    {
        var errors = new List<FieldError>();

        Assert.Null(OwnConfiguration.Read(text, new(1, 20, 2), errors));

        Assert.Equal([new FieldError("kubeadmConfiguration", message)], errors);
    }

    [Theory]
    [InlineData(
        Cluster + "apiServer: {extraArgs: {insecure-port: 0}}",
        "1.24.0",
        "ClusterConfiguration.apiServer.extraArgs.insecure-port no longer exists"
    )]
    [InlineData(
        Init + "nodeRegistration: {kubeletExtraArgs: {network-plugin: cni}}",
        "1.24.0",
        "nodeRegistration.kubeletExtraArgs.network-plugin no longer exists"
    )]
    [InlineData(
        Cluster + "etcd: {local: {extraArgs: {experimental-corrupt-check-time: 1h}}}",
        "1.37.0",
        "no longer exists in the etcd of Kubernetes v1.37.0"
    )]
    [InlineData(
        Cluster + "scheduler: {extraArgs: {feature-gates: \"EphemeralContainers=true\"}}",
        "1.27.0",
        "has the feature gate EphemeralContainers"
    )]
    [InlineData(Kubelet + "featureGates: {DynamicKubeletConfig: false}", "1.26.0", "has the feature gate DynamicKubeletConfig")]
    [InlineData(
        Cluster + "apiServer: {extraArgs: {cloud-provider: external}}\ncontrollerManager: {extraArgs: {cloud-provider: external}}",
        "1.33.0",
        "ClusterConfiguration.apiServer.extraArgs.cloud-provider no longer exists"
    )]
    [InlineData(Kubelet + "featureGates: {TopologyManager: true}", "1.29.0", "has the feature gate TopologyManager")]
    [InlineData(Cluster + "apiServer: {extraArgs: {feature-gates: ValidatingAdmissionPolicy=true}}", "1.32.0", "ValidatingAdmissionPolicy")]
    [InlineData(Kubelet + "featureGates: {CPUManager: true}", "1.33.0", "has the feature gate CPUManager")]
    [InlineData(Cluster + "featureGates: {EtcdLearnerMode: true}", "1.33.0", "has the feature gate EtcdLearnerMode")]
    [InlineData(Cluster + "featureGates: {PublicKeysECDSA: true}", "1.37.0", "has the feature gate PublicKeysECDSA")]
    [InlineData(
        Join + "nodeRegistration: {kubeletExtraArgs: {logtostderr: true}}",
        "1.26.0",
        "nodeRegistration.kubeletExtraArgs.logtostderr no longer exists"
    )]
    [InlineData(
        Cluster + "controllerManager: {extraArgs: {log-dir: /var/log}}",
        "1.26.0",
        "ClusterConfiguration.controllerManager.extraArgs.log-dir no longer exists"
    )]
    public void Read_SettingThatAVersionHasRemoved_IsRefusedFromThenOn(string text, string version, string message)
    {
        var removed = KubernetesVersion.Parse(version);
        var errors = new List<FieldError>();

        OwnConfiguration.Read(text, removed, errors);

        Assert.Contains(message, Assert.Single(errors).Message.English, StringComparison.Ordinal);
        Assert.NotNull(OwnConfiguration.Read(text, removed with { Minor = removed.Minor - 1 }, []));
    }

    // Its removal was merged for 1.35, but the releases still have it.
    [Theory]
    [InlineData("1.35.6")]
    [InlineData("1.36.3")]
    public void Read_RootlessControlPlane_IsAccepted(string version) =>
        Assert.NotNull(OwnConfiguration.Read(Cluster + "featureGates: {RootlessControlPlane: true}", KubernetesVersion.Parse(version), []));

    [Theory]
    [InlineData("node-role.kubernetes.io/worker", true)]
    [InlineData("kubernetes.io/role", true)]
    [InlineData("node-restriction.kubernetes.io/team", true)]
    [InlineData("k8s.io/team", true)]
    [InlineData("storage.k8s.io/fast", true)]
    [InlineData("topology.kubernetes.io/rack", true)]
    [InlineData("zone", false)]
    [InlineData("example.org/kubernetes.io", false)]
    [InlineData("mykubernetes.io/team", false)]
    [InlineData("node.kubernetes.io/pool", false)]
    [InlineData("team.kubelet.kubernetes.io/pool", false)]
    [InlineData("kubernetes.io/hostname", false)]
    [InlineData("beta.kubernetes.io/instance-type", false)]
    [InlineData("topology.kubernetes.io/zone", false)]
    [InlineData("failure-domain.beta.kubernetes.io/region", false)]
    public void Read_LabelOfNodes_IsRefusedIfKubeletWouldNotStart(string label, bool isRefused)
    {
        var errors = new List<FieldError>();

        OwnConfiguration.Read(Join + $"nodeRegistration: {{kubeletExtraArgs: {{node-labels: \"a=b,{label}=\"}}}}", new(1, 20, 2), errors);

        var message =
            $"JoinConfiguration.nodeRegistration.kubeletExtraArgs.node-labels has the label {label}, with which kubelet does not start. "
            + "Set it with kubectl label afterwards.";
        string[] expected = isRefused ? [message] : [];
        Assert.Equal(expected, errors.Select(e => e.Message.English));
    }

    [Theory]
    [InlineData("kind: [")]
    [InlineData("kind: 'a")]
    [InlineData("kind: a\n b: c")]
    [InlineData("kind: \"\\q\"")]
    public void Read_InvalidYaml_SaysSo(string text)
    {
        var errors = new List<FieldError>();

        Assert.Null(OwnConfiguration.Read(text, new(1, 20, 2), errors));

        Assert.StartsWith("The kubeadm configuration is not valid YAML", Assert.Single(errors).Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Read_ManyMistakes_NamesTheFirstOnes()
    {
        var errors = new List<FieldError>();

        OwnConfiguration.Read(Kubelet + string.Concat(Enumerable.Range(0, 100).Select(i => $"unknown{i}: 1\n")), new(1, 20, 2), errors);

        Assert.Equal(20, errors.Count);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(" \n")]
    public void Read_Nothing_IsNone(string? text)
    {
        var errors = new List<FieldError>();

        Assert.Null(OwnConfiguration.Read(text, new(1, 20, 2), errors));

        Assert.Empty(errors);
    }
}
