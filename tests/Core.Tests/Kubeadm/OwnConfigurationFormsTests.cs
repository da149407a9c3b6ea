using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class OwnConfigurationFormsTests
{
    private const string Kubeadm = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ",
        Cluster = Kubeadm + "ClusterConfiguration\n",
        Init = Kubeadm + "InitConfiguration\n",
        Kubelet = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n";

    [Theory]
    [InlineData("failSwapOn", "true", "True|TRUE|yes|Y|On|!!bool 'yes'")]
    [InlineData("failSwapOn", "false", "False|NO|n|off")]
    [InlineData("maxPods", "200", "+200|2_00|0xC8|0310|0o310|0b11001000|2e2|200.0|200.|!!int '200'")]
    [InlineData("oomScoreAdj", "-16", "-0x10|-020|-1.6E+1")]
    [InlineData("memoryThrottlingFactor", "0.5", ".5|+0.5|5e-1")]
    [InlineData("providerID", "\"no\"", "no|!!str no|!!binary bm8=|>-\n  no")]
    [InlineData("providerID", "\"010\"", "010")]
    [InlineData("providerID", "\"null\"", "!!str null|'null'")]
    [InlineData("syncFrequency", "\"+.5m\"", "+.5m")]
    public void Read_AnySpellingOfAValue_StoresTheUsualOne(string field, string stored, string spellings) =>
        Assert.All(spellings.Split('|'), s => Assert.Equal($"{Kubelet}{field}: {stored}\n", Read($"{Kubelet}{field}: {s}").Text));

    [Theory]
    [InlineData(Kubelet, "kubeReserved: &r {cpu: 1}\nsystemReserved: *r", "kubeReserved: {cpu: 1}\nsystemReserved: {cpu: 1}")]
    [InlineData(Kubelet, "kubeReserved: {<<: [{cpu: 1, pid: 2}, {pid: 3}], cpu: 4}", "kubeReserved: {cpu: 4, pid: 2}")]
    [InlineData(Kubelet, "logging: {vmodule: ~, sanitization: No}\nmaxPods:", "logging: {sanitization: false}")]
    [InlineData(Kubelet, "featureGates: {A: True, B: null}", "featureGates: {A: true, B: false}")]
    [InlineData(Cluster, "scheduler: {extraArgs: [{name: a_b}, {name: c, value: ~}]}", "scheduler: {extraArgs: {a-b: '', c: ''}}")]
    [InlineData(Cluster, "apiServer: {extraArgs: {audit-policy-file: /etc/kubernetes/clusterpanel/a}}", "")]
    [InlineData(Cluster, "apiServer: {extraVolumes: [{name: clusterpanel-a}, {name: b}]}", "apiServer: {extraVolumes: [{name: b}]}")]
    [InlineData(Init, "patches: {directory: ''}", "")]
    public void Read_AnotherFormOfFields_StoresTheSame(string kind, string other, string usual) =>
        Assert.Equal(Read(kind + usual).Text, Read(kind + other).Text);

    [Theory]
    [InlineData("{\n\t\"apiVersion\":\"kubelet.config.k8s.io/v1beta1\",\n\t\"kind\":\"KubeletConfiguration\",\n\t\"maxPods\":9\n}")]
    [InlineData("\uFEFF" + Kubelet + "maxPods: 9\r\n...\r\n---\r\n")]
    [InlineData("kind: ConfigMap\ndata:\n  kubelet: '{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, maxPods: 9}'")]
    public void Read_AnotherFormOfTheFile_StoresTheSame(string text) => Assert.Equal(Kubelet + "maxPods: 9\n", Read(text).Text);

    [Theory]
    [InlineData(Cluster + "dns: {disabled: True}\nproxy: {disabled: False}", "coredns")]
    [InlineData(Cluster + "proxy: {disabled: true}", "kube-proxy")]
    [InlineData(Init + "skipPhases: [addon/kube-proxy, show-join-command]", "kube-proxy")]
    [InlineData(Init + "skipPhases: [addon]", "kube-proxy coredns")]
    public void Read_AddOnSwitchedOff_BecomesASetting(string text, string names)
    {
        var spec = OwnConfiguration.Store(Read(text), Samples.Cluster().Spec);

        Assert.Equal(names.Contains(KubeadmAddOn.KubeProxy.Name, StringComparison.Ordinal), spec.WithoutKubeProxy);
        Assert.Equal(names.Contains(KubeadmAddOn.CoreDns.Name, StringComparison.Ordinal), spec.WithoutCoreDns);
        Assert.Null(spec.KubeadmConfiguration);
    }

    [Fact]
    public void Read_UpgradeAndReset_NamesTheirFieldsAsIgnored()
    {
        var own = Read($"{Kubeadm}UpgradeConfiguration\napply: {{etcdUpgrade: no}}\n---\n{Kubeadm}ResetConfiguration\nforce: true");

        Assert.Null(own.Text);
        Assert.Equal(
            KubeadmMessages.DeterminedByPanel(["UpgradeConfiguration.apply.etcdUpgrade", "ResetConfiguration.force"]),
            own.Ignored
        );
    }

    [Fact]
    public void Read_StoredTextLongerThanTheLimit_IsReadAgain()
    {
        var arguments = string.Join(',', Enumerable.Range(0, 2000).Select(i => $"a{i}: b"));

        Assert.True(Read($"{Cluster}scheduler: {{extraArgs: {{{arguments}}}}}").Text!.Length > OwnConfiguration.MaxLength);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void Read_AliasesOfAliases_IsRefused(int width)
    {
        var lines = Enumerable.Range(0, 40).Select(i => $"- &a{i + 1} [{string.Join(", ", Enumerable.Repeat($"*a{i}", width))}]\n");

        var error = Assert.Throws<MalformedException>(() => ConfigurationText.Read("- &a0 x\n" + string.Concat(lines)));

        Assert.Equal(KubeadmMessages.AliasesTooLarge, error.Reason);
    }

    private static OwnConfiguration Read(string text)
    {
        List<FieldError> errors = [];
        var own = OwnConfiguration.Read(text, new(1, 34, 0), errors);
        var again = OwnConfiguration.Read(own?.Text, new(1, 34, 0), errors);
        Assert.Empty(errors);
        Assert.Equal(own!.Text, again?.Text);
        return own;
    }
}
