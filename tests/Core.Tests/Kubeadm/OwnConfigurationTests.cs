using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class OwnConfigurationTests
{
    private const string Cluster = "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n",
        Init = "apiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\n",
        Join = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\n",
        Kubelet = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n",
        KubeProxy = "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n";

    private const string Valid = $"""
        {Cluster}apiServer:
          certSANs: [k8s.example.org]
          timeoutForControlPlane: 10m0s
          extraArgs:
            audit-policy-file: /etc/kubernetes/audit.yaml
            event-ttl: 12h
            v: 4
          extraVolumes:
            - name: audit
              hostPath: /etc/kubernetes/audit.yaml
              mountPath: /etc/kubernetes/audit.yaml
              readOnly: true
              pathType: File
        ---
        {Init}nodeRegistration:
          taints: []
          kubeletExtraArgs:
            node-labels: "zone=a"
        ---
        {Join}nodeRegistration:
          kubeletExtraArgs:
            - name: node-labels
              value: $(hostname) `id` "b\\c"
        ---
        {Kubelet}maxPods: 250
        evictionHard:
          memory.available: 5%
        featureGates:
          GracefulNodeShutdown: true
        ---
        {KubeProxy}metricsBindAddress: 0.0.0.0
        ipvs:
          excludeCIDRs: [10.9.0.0/16]
        """;

    [Fact]
    public void Text_WithSecretsAndFieldsOfThePanel_ContainsNeither()
    {
        var own = Read(
            $"""
            {Init}bootstrapTokens:
              - token: abcdef.0123456789abcdef
            certificateKey: 0123
            localAPIEndpoint: 10.0.0.11
            nodeRegistration:
              name: h1
              criSocket: /run/other.sock
            ---
            {Cluster}kubernetesVersion: v1.20.2
            controlPlaneEndpoint: lb.example.org:6443
            certificatesDir: /etc/kubernetes/pki
            networking:
              podSubnet: 10.244.0.0/16
              dnsDomain: cluster.local
            """
        );

        Assert.Null(own.Text);
        Assert.Equal(
            "The panel determines these fields of your kubeadm configuration itself, and keeps its own values: "
                + "InitConfiguration.bootstrapTokens, InitConfiguration.certificateKey, InitConfiguration.localAPIEndpoint, "
                + "InitConfiguration.nodeRegistration.criSocket, ClusterConfiguration.controlPlaneEndpoint, "
                + "ClusterConfiguration.networking.podSubnet.",
            own.Notice(Samples.Spec(), Samples.Package().Manifest)
        );
    }

    [Theory]
    [InlineData("apiServer", "anonymous-auth", "false", "true")]
    [InlineData("controllerManager", "secure-port", "10357", "10257")]
    [InlineData("scheduler", "secure-port", "10359", "10259")]
    public void Notice_ArgumentThatThePanelNeeds_NamesItUnlessItHasThePanelsValue(string component, string name, string own, string needed)
    {
        string? Notice(string value)
        {
            var configuration = Read($"{Cluster}{component}: {{extraArgs: {{{name}: \"{value}\"}}}}");
            Assert.Null(configuration.Text);
            return configuration.Notice(Samples.Spec(), Samples.Package().Manifest)?.English;
        }

        Assert.EndsWith($" ClusterConfiguration.{component}.extraArgs.{name}.", Notice(own), StringComparison.Ordinal);
        Assert.Null(Notice(needed));
    }

    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.28.0")]
    [InlineData("v1.31.0")]
    [InlineData("v1.37.0")]
    public void Text_ReadAgain_StaysTheSame(string version)
    {
        var own = Read(Valid, version);

        var again = Read(own.Text!, version);

        Assert.Equal(own.Text, again.Text);
        Assert.Null(again.Notice(Samples.Spec(version), Samples.Package(version).Manifest));
        Assert.Equal(["/etc/kubernetes/audit.yaml"], again.NeededPaths);
    }

    [Theory]
    [InlineData("v1beta1", "{event-ttl: 12h, v: 4}")]
    [InlineData("v1beta2", "{event-ttl: 12h, v: 4}")]
    [InlineData("v1beta3", "{event-ttl: 12h, v: 4}")]
    [InlineData("v1beta4", "[{name: event-ttl, value: 12h}, {name: v, value: 4}]")]
    public void Text_SameSettingsInEachApiVersion_IsTheSame(string api, string arguments)
    {
        const string Volumes = "extraVolumes: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]";

        var own = Read($"apiVersion: kubeadm.k8s.io/{api}\nkind: ClusterConfiguration\napiServer: {{extraArgs: {arguments}, {Volumes}}}");

        Assert.Equal(Read($"{Cluster}apiServer: {{extraArgs: {{event-ttl: 12h, v: 4}}, {Volumes}}}").Text, own.Text);
    }

    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.28.0")]
    public void InitConfiguration_BeforeV1Beta4_HasTheSettingsInItsForm(string version)
    {
        var documents = Yaml.ByKind(InitText(version));

        var cluster = documents["ClusterConfiguration"];
        Assert.Equal("12h", Yaml.Value(cluster, "apiServer.extraArgs.event-ttl"));
        Assert.Equal("4", Yaml.Value(cluster, "apiServer.extraArgs.v"));
        Assert.Equal("10m0s", Yaml.Value(cluster, "apiServer.timeoutForControlPlane"));
        Assert.Contains("k8s.example.org", Yaml.List(cluster, "apiServer.certSANs"));
        Assert.Equal("apiserver.cluster.local:6443", Yaml.Value(cluster, "controlPlaneEndpoint"));
        Assert.Equal("zone=a", Yaml.Value(documents["InitConfiguration"], "nodeRegistration.kubeletExtraArgs.node-labels"));
        Assert.Equal("10.0.0.11", Yaml.Value(documents["InitConfiguration"], "nodeRegistration.kubeletExtraArgs.node-ip"));
        Assert.Equal("250", Yaml.Value(documents["KubeletConfiguration"], "maxPods"));
        Assert.Equal(["10.103.97.2/32", "10.9.0.0/16"], Yaml.List(documents["KubeProxyConfiguration"], "ipvs.excludeCIDRs"));
    }

    [Fact]
    public void InitConfiguration_FromV1Beta4_HasTheSettingsInItsForm()
    {
        var text = InitText("v1.31.0");
        var documents = Yaml.ByKind(text);

        Assert.Contains("    - name: \"event-ttl\"\n      value: \"12h\"\n", text, StringComparison.Ordinal);
        Assert.Contains("    - name: node-ip\n      value: \"10.0.0.11\"\n", text, StringComparison.Ordinal);
        Assert.Equal("10m0s", Yaml.Value(documents["InitConfiguration"], "timeouts.controlPlaneComponentHealthCheck"));
        Assert.Empty(Yaml.List(documents["InitConfiguration"], "nodeRegistration.taints"));
    }

    // All masters are equal: a replacement of the first one gets its settings, too.
    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.31.0")]
    public void JoinConfiguration_EachRole_HasItsOwnSettingsAndNothingForTheShell(string version)
    {
        var spec = Spec(version);

        var master = JoinConfiguration.Text(spec, spec.Members[1]);
        var worker = JoinConfiguration.Text(spec, spec.Workers.First());

        Assert.Contains("zone=a", master, StringComparison.Ordinal);
        Assert.DoesNotContain("zone=a", worker, StringComparison.Ordinal);
        Assert.Contains("tlsBootstrapToken: \"$token\"", worker, StringComparison.Ordinal);
        Assert.Contains("\"\\x24(hostname) \\x60id\\x60 \\x22b\\x5C\\x5Cc\\x22\"", worker, StringComparison.Ordinal);
        Assert.Equal(1, worker.Count(c => c == '$'));
        Assert.Equal("h4", Yaml.Value(Yaml.Read(worker), "nodeRegistration.name"));
    }

    [Fact]
    public void Text_WithoutOwnConfiguration_IsTheGeneratedOne()
    {
        var spec = Samples.Spec();
        var generated = InitConfiguration.Text(spec, spec.Members[0], Samples.Package().Manifest);

        // The diff compares this text with the changed one, so it must be written alike.
        Assert.Equal(generated.TrimEnd('\n'), ConfigurationText.Write(ConfigurationText.Read(generated)).TrimEnd('\n'));
        Assert.Equal("", OwnConfiguration.Diff(spec, Samples.Package().Manifest));
    }

    [Fact]
    public void Diff_OwnSettings_AreTheOnlyChanges()
    {
        var diff = OwnConfiguration.Diff(Spec("v1.20.2", Kubelet + "maxPods: 250"), Samples.Package().Manifest).Split('\n');

        Assert.Equal(["+maxPods: 250"], diff.Where(l => l.Length > 0 && l[0] != ' '));
        Assert.Contains(" cgroupDriver: \"systemd\"", diff);
    }

    [Fact]
    public void AddTo_FlagThatALaterKubeletHasNot_IsOmitted()
    {
        var spec = Spec("v1.20.2", Join + "nodeRegistration: {kubeletExtraArgs: {network-plugin: cni, v: 3}}");

        var text = JoinConfiguration.Text(spec with { Version = new(1, 24, 0) }, spec.Workers.First());

        Assert.DoesNotContain("network-plugin", text, StringComparison.Ordinal);
        Assert.Contains("v: \"3\"", text, StringComparison.Ordinal);
    }

    // Whatever a user pastes: a mistake has a sentence, and what is accepted reaches kubeadm as YAML.
    [Fact]
    public void Read_MutatedConfigurations_AreRefusedOrUsable()
    {
        var random = new Random(28);
        var accepted = 0;
        for (var round = 0; round < 2000; round++)
        {
            var text = Valid.ToCharArray();
            for (var change = random.Next(1, 4); change > 0; change--)
            {
                text[random.Next(text.Length)] = " \n:-{}[]\"'#&*|>%$`\\a0\u00e9\u202e"[random.Next(23)];
            }

            var errors = new List<FieldError>();
            var own = OwnConfiguration.Read(new string(text), new(1, 20, 2), errors);

            Assert.Equal(own is null, errors.Count > 0);
            if (own is not null)
            {
                accepted++;
                var spec = Samples.Spec() with { KubeadmConfiguration = own.Text };
                Assert.Equal(4, Yaml.ByKind(InitConfiguration.Text(spec, spec.Members[0], Samples.Package().Manifest)).Count);
                Assert.Equal(1, JoinConfiguration.Text(spec, spec.Workers.First()).Count(c => c is '$' or '`'));
            }
        }

        Assert.InRange(accepted, 100, 1900);
    }

    private static OwnConfiguration Read(string text, string version = Samples.OldVersion)
    {
        var errors = new List<FieldError>();
        var own = OwnConfiguration.Read(text, KubernetesVersion.Parse(version), errors);
        Assert.Empty(errors);
        return own!;
    }

    private static ClusterSpec Spec(string version, string? text = null)
    {
        var own = Read(text ?? Valid, version);
        return Samples.Spec(version) with { KubeadmConfiguration = own.Text, ExtraSans = own.ServerNames };
    }

    private static string InitText(string version) =>
        InitConfiguration.Text(Spec(version), Spec(version).Members[0], Samples.Package(version).Manifest);
}
