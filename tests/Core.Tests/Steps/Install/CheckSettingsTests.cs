using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Programs;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The errors in these tests have the forms of real programs from 1.17 to 1.34.</summary>
public sealed class CheckSettingsTests
{
    private const string Step = "check-settings";
    private const string Cluster = "kind: ClusterConfiguration\n";
    private const string Klog = "E1227 05:32:51.733466   26404 run.go:72] \"command failed\" err=";
    private const string Gates = "kind: JoinConfiguration\nnodeRegistration:\n  kubeletExtraArgs:\n  - name: feature-gates\n    value: ";

    private static readonly string Images = string.Concat(
        "kube-apiserver kube-scheduler kube-proxy etcd".Split(' ').Select(p => $"needs a.example/{p}:1\nhas a.example/{p}:1\n")
    );

    [Fact]
    public void Creation_WithoutOwnSettings_OnlyAsksKubeadm()
    {
        var bench = new StepBench(Step, "h1", spec => spec with { EtcdQuotaGiB = 4 }).On("h1", "ask-kubeadm", Images);

        bench.Run();

        Assert.Equal(["h1 ask-kubeadm"], bench.Did);
    }

    [Fact]
    public void Creation_FlagOfWorkers_IsCheckedOnTheFirstMaster()
    {
        var e = new StepBench(Step, "h1", spec => spec with { KubeadmConfiguration = Gates + "Foo=true\n" })
            .On("h1", "ask-kubeadm", Images)
            .On("h1", "ask-kubelet", Fails("F1227 05:32:45.5 26073 server.go:182] unrecognized feature gate: Foo"), FakeSessions.Ok(""))
            .RunFails();

        Assert.Contains("JoinConfiguration.nodeRegistration.kubeletExtraArgs: unrecognized feature", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scheduler: {extraArgs: {a: b}}", "Usage:\n  --v\nError: unknown flag: --a", "scheduler.extraArgs: unknown flag: --a.")]
    [InlineData("apiServer: {extraArgs: [{name: a, value: b}]}", Klog + "\"is locked\"", "apiServer.extraArgs: \"is locked\".")]
    [InlineData("etcd: {local: {extraArgs: {a: b}}}", "not defined: -a\nUsage:", "etcd.local.extraArgs: not defined: -a.")]
    [InlineData("---\nkind: KubeProxyConfiguration\nfeatureGates: {A: yes}", "Error: no", "KubeProxyConfiguration.featureGates: no.")]
    public void Upgrade_ProgramRejectsASetting_QuotesIt(string settings, string output, string expected)
    {
        var e = Bench(settings).On("h1", "ask-image", Fails(output), FakeSessions.Ok("")).RunFails();

        Assert.Equal(FailureKind.Configuration, e.Kind);
        Assert.EndsWith($"v1.20.2 rejects {expected} {ProgramsMessages.CorrectCluster}", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_AdmissionPlugins_OnlyTheirErrorCounts()
    {
        const string Plugins = "apiServer: {extraArgs: {enable-admission-plugins: Foo}}";
        var always = Fails(Klog + "\"[--etcd-servers must be specified]\"");
        var unknown = Fails(Klog + "\"[--etcd-servers must be specified, enable-admission-plugins plugin \\\"Foo\\\" is unknown]\"");

        Bench(Plugins).On("h1", "ask-image", FakeSessions.Ok(""), always).Run();
        var e = Bench(Plugins).On("h1", "ask-image", FakeSessions.Ok(""), unknown, always).RunFails();

        Assert.Contains("extraArgs: enable-admission-plugins plugin \"Foo\" is unknown. ", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_ContainerDoesNotRun_SaysSoAndContinues()
    {
        var bench = Bench("scheduler: {extraArgs: {a: b}}").On("h1", "ask-image", Fails("ctr: no runc"));

        bench.Run();

        Assert.Contains("scheduler.extraArgs is not checked, because kube-scheduler did not run: ctr: no runc", bench.Store.LogTexts);
    }

    [Fact]
    public void Image_HasAnotherTag_PreventsAnUpgradeButNoJoin()
    {
        const string Answer = "needs a.example/etcd:3.6.5-0\nhas a.example/etcd:3.6.4-0\n";

        Bench("", SettingsCheck.Join).On("h1", "ask-kubeadm", Answer).Run();
        var e = Bench("").On("h1", "ask-kubeadm", Answer).On("h1", "pull-images", Fails("no such host")).RunFails();

        Assert.Contains("lacks: a.example/etcd:3.6.5-0.", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Image_IsMissingButCanBeDownloaded_PreventsNothing()
    {
        var bench = new StepBench(Step, "h1").On("h1", "ask-kubeadm", "needs a.example/etcd:3.6.5-0\n").On("h1", "pull-images", "");

        bench.Run();

        Assert.Equal(["h1 ask-kubeadm", "h1 pull-images"], bench.Did);
    }

    [Fact]
    public void Upgrade_KubeadmRejectsTheConfiguration_QuotesIt() =>
        Assert.Contains(
            "rejects ClusterConfiguration: Foo is not a valid feature name.",
            Bench("")
                .On("h1", "ask-kubeadm", Fails("Foo is not a valid feature name.\nTo see the stack trace of this error"))
                .RunFails()
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Join_AfterAnUpgrade_KubeletGetsNoRemovedGate()
    {
        var spec = Samples.Spec("v1.31.0") with { KubeadmConfiguration = Gates + "TTLAfterFinished=true,NodeSwap=true\n" };

        Assert.Contains("\"NodeSwap=true\"", JoinConfiguration.Text(spec, spec.Workers.First()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("feature-gates", "ValidatingAdmissionPolicy=true")]
    [InlineData("enable-admission-plugins", "SecurityContextDeny")]
    public void Wizard_NameIsInTheTable_AnswersEarly(string flag, string value)
    {
        List<FieldError> errors = [];

        OwnConfiguration.Read(
            $"apiVersion: kubeadm.k8s.io/v1beta3\n{Cluster}apiServer:\n  extraArgs:\n    {flag}: {value}",
            new(1, 34, 3),
            errors
        );

        Assert.Contains(value.Split('=')[0], Assert.Single(errors).Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task KubeletFiles_OfEachKind_GiveOnlyTheFlagsThatKubeletKeeps()
    {
        using var box = new Sandbox();
        box.Folder.Write("var/lib/kubelet/kubeadm-flags.env", "KUBELET_KUBEADM_ARGS=\"--network-plugin=cni --node-ip=10.0.0.1 --v=2\"\n");
        box.Folder.Write("etc/default/kubelet", "# --old\nKUBELET_EXTRA_ARGS=--node-labels=a--b \\\n --feature-gates 'A=true,B=false'\n");
        box.Folder.Write(
            "etc/systemd/system/kubelet.service.d/20-own.conf",
            "ExecStartPre=/bin/mkdir \\\n --parents /a\nEnvironment=\"KUBELET_EXTRA_ARGS=--max-pods=$PODS\"\n"
        );

        var result = await box.RunAsync(ShellScript.Text("kubelet-arguments"));

        Assert.Equal(
            ["--v=", "--node-labels=", "--feature-gates=A=true,B=false", "--max-pods="],
            Questions.AboutKubeletFiles(new(1, 24, 0), box.Globalize(result.Output)).SelectMany(q => q.Flags)
        );
    }

    private static CommandResult Fails(string output) => FakeSessions.Result(1, output + "\n", "");

    private static StepBench Bench(string settings, SettingsCheck? check = null) =>
        new StepBench(Step, "h1")
            .With(new CheckSettings(), check ?? SettingsCheck.Upgrade)
            .On("h2", "api-ready", "")
            .On("h2", "configuration", Cluster + settings)
            .On("h1", "kubelet-flags", "")
            .On("h1", "ask-kubeadm", Images);
}
