using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class HardeningTests
{
    private const string Own = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        scheduler: {extraArgs: [{name: profiling, value: "true"}]}
        ---
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        systemReserved: {memory: 1Gi}
        shutdownGracePeriod: 2m
        """;

    [Theory]
    [InlineData("v1.17.5", HardeningLevel.Standard, "tlsCipherSuites", 1)]
    [InlineData("v1.24.3", HardeningLevel.Strict, "tlsCipherSuites shutdownGracePeriod shutdownGracePeriodCriticalPods", 1)]
    [InlineData("v1.34.3", HardeningLevel.Standard, "tlsCipherSuites shutdownGracePeriod shutdownGracePeriodCriticalPods", 0)]
    [InlineData("v1.34.3", HardeningLevel.Strict, "tlsCipherSuites shutdownGracePeriod shutdownGracePeriodCriticalPods seccompDefault", 0)]
    public void Profile_OfAVersion_HasOnlyWhatItKnowsAndNamesTheRest(string version, HardeningLevel level, string fields, int gaps)
    {
        var spec = Hardened(version, level);

        Assert.Equal(fields, string.Join(' ', ConfigurationText.Read(HardenedSettings.KubeletPatch(spec)!.Text)[0].Fields!.Keys));
        Assert.Equal(gaps, HardenedSettings.Gaps(spec).Count(g => g.Code != HardeningMessages.ShutdownNeedsSystemd.Code));
        Assert.Equal(HardenedSettings.DelaysShutdown(spec), HardenedSettings.Gaps(spec).Contains(HardeningMessages.ShutdownNeedsSystemd));
        Assert.Contains(
            ("cipher-suites", true),
            Flags(spec, "etcd.local").Select(f => (f.Name, f.Value.Contains("GCM", StringComparison.Ordinal)))
        );
        Assert.Equal(
            fields.Contains("seccomp", StringComparison.Ordinal),
            Flags(spec, "apiServer").Any(f => SettingFiles.Paths(spec).Contains(f.Value) && f.Name == HardenedSettings.AdmissionFlag)
        );
    }

    [Fact]
    public void Profile_AfterAnUpgrade_StaysUntilTheSettingsChange()
    {
        var spec = Hardened("v1.24.3", HardeningLevel.Strict);

        Assert.Equal(
            EffectiveConfiguration.Of(spec),
            EffectiveConfiguration.Of(spec with { Version = KubernetesVersion.Parse("v1.25.3") })
        );
    }

    [Fact]
    public void Profile_OwnSettings_Win()
    {
        var spec = Hardened("v1.34.3", HardeningLevel.Standard);

        spec = OwnConfiguration.Store(OwnConfiguration.Read(Own, spec.Version, []), spec);

        Assert.Equal([("profiling", "true")], Flags(spec, "scheduler").Where(f => f.Name == "profiling"));
        Assert.Contains(("profiling", "false"), Flags(spec, "controllerManager"));
        Assert.DoesNotMatch("kubeReserved|shutdown", KubeadmPatches.Function(spec, spec.Members[0]));
    }

    [Fact]
    public void Files_EarlierVersionHasKeptThePanelsFlagAsAnEdit_StillHaveItsFile()
    {
        var path = HardenedSettings.AdmissionFile(Hardened("v1.34.3", HardeningLevel.Strict))!.Value.Path;
        var patch = $"[{{op: add, path: /spec/containers/0/command/-, value: --{HardenedSettings.AdmissionFlag}={path}}}]";

        var spec = Samples.Spec() with { Patches = [new("kube-apiserver", patch) { Type = PatchType.Json }] };

        Assert.Equal([path], SettingFiles.Paths(spec));
        Assert.Contains(SettingFiles.Folder, EffectiveConfiguration.Of(spec), StringComparison.Ordinal);
    }

    [Fact]
    public void Choose_RequestSwitchesEncryptionOff_KeepsItOffAndSaysSo()
    {
        var settings = new PartialSettings { Hardening = HardeningLevel.Standard, EncryptsSecrets = false };

        var spec = (ClusterSpec)settings.ApplyTo(Samples.Spec());

        Assert.Equal((false, true), (spec.EncryptsSecrets, spec.AuditLog is not null));
        Assert.Contains(HardeningMessages.NoEncryption, HardenedSettings.Gaps(spec));
    }

    [Fact]
    public void Plan_ForARunningCluster_IssuesKubeletsCertificatesBeforeTheyAreVerified()
    {
        var before = Samples.Spec();

        var plan = ChangeSettingsPlan.Build(Samples.ClusterId, new(before, before with { Hardening = Samples.Strict }), []);

        string[] order = ["kubelet-certificate", "configure-control-plane", "harden-host", "configure-kubelet"];
        Assert.Equal(order, plan.Stages.Select(s => s.Step).Intersect(order));
    }

    [Theory]
    [InlineData(3900, 3800, 3584, "Hardening reserves 512 MiB on h4, but the requests of its pods leave only 216 MiB.")]
    [InlineData(1950, 1850, 1700, "Hardening reserves 256 MiB on h4, but the requests of its pods leave only 150 MiB.")]
    [InlineData(3900, 3800, 3000, null)]
    [InlineData(3900, 3288, 3000, null)]
    public async Task Plan_RequestsOfTheNodesTab_RefuseAReservationWithoutRoom(long total, long allocatable, long requested, string? why)
    {
        var bench = new ClusterChangeBench();
        bench.Api.Placement = new([new("h4", 0, 0, requested << 20, allocatable << 20) { MemoryBytes = total << 20 }], [], [], []);
        bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Script.Contains("member list", StringComparison.Ordinal) ? bench.Etcd : ""));
        var change = new ChangeSettings(Samples.ClusterId, bench.Cluster.Spec with { Hardening = new(HardeningLevel.Standard) });

        var error = await Record.ExceptionAsync(() => bench.PlanAsync(change));

        Assert.Equal(why, error?.Message.Split(" Move")[0]);
    }

    [Theory]
    [InlineData("extraArgs: [{name: tls-min-version, value: TLS1.3}]", false)]
    [InlineData("extraEnvs: [{name: ETCD_TLS_MIN_VERSION, value: TLS1.3}]", false)]
    [InlineData("extraArgs: [{name: tls-max-version, value: TLS1.3}]", true)]
    public void Profile_EtcdIsLimitedToTls13_OmitsTheCiphersThatItWouldRefuse(string own, bool hasCiphers)
    {
        var spec = Hardened("v1.34.3", HardeningLevel.Standard);
        var text = $"apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: {{local: {{{own}}}}}";

        spec = OwnConfiguration.Store(OwnConfiguration.Read(text, spec.Version, []), spec);

        Assert.Equal(hasCiphers, HardenedSettings.Flags(spec).Any(f => f.Name == "cipher-suites"));
    }

    [Theory]
    [InlineData(null, null, true)]
    [InlineData(1, 2, true)]
    [InlineData(2, 1, false)]
    [InlineData(1, null, false)]
    public void Finding_NoBackupSinceTheEncryption_Warns(int? backedUp, int? encrypted, bool warns)
    {
        var state = new Core.Backups.BackupState(new(Samples.ClusterId), Day(backedUp), null) { SecretsRewrittenAt = Day(encrypted) };

        Assert.Equal(warns, BackupFindings.JudgeEncryptionKey(Hardened("v1.34.3", HardeningLevel.Standard), state) is not null);

        static DateTimeOffset? Day(int? day) => day is null ? null : DateTimeOffset.UnixEpoch.AddDays(day.Value);
    }

    private static ClusterSpec Hardened(string version, HardeningLevel level)
    {
        var spec = (ClusterSpec)HardeningProfile.Choose(Samples.Spec() with { Version = KubernetesVersion.Parse(version) }, level);
        return spec with { Hardening = HardenedSettings.For(spec.Hardening, spec.Version) };
    }

    private static IEnumerable<(string Name, string Value)> Flags(ClusterSpec spec, string component) =>
        ConfigurationText
            .Read(InitConfiguration.Text(spec, spec.Members[0], "registry.k8s.io"))
            .Single(d => d.Find("kind")!.Value == "ClusterConfiguration")
            .Find($"{component}.extraArgs")!
            .Pairs;
}
