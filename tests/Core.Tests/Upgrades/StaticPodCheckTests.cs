using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class StaticPodCheckTests
{
    private const string Step = "upgrade-check-static-pods";
    private const string Encrypts = "--encryption-provider-config=/etc/keys/a.yaml";

    [Theory]
    [InlineData("--a=1 --b=2", "--b=2 --a=1 --c=3", "")]
    [InlineData("--a=1 --profiling=false", "--a=1", "--profiling")]
    [InlineData("--a=2", "--a=1", "--a")]
    [InlineData("--a 2", "--a=1", "--a")]
    [InlineData("--a 1 --b_c", "--a=1 --b-c=true", "")]
    [InlineData("--initial-cluster=h1,h2 --initial-cluster-state=existing", "--initial-cluster=h2", "")]
    [InlineData("--experimental-cluster-signing-duration=1h", "--cluster-signing-duration=1h", "")]
    public void Flags_OnlyInTheManifest_AreAWarning(string host, string kubeadm, string lost)
    {
        var found = StaticPodCheck.Of(Pod("host", host) + Pod("kubeadm", kubeadm));

        Assert.Equal(lost.Length == 0 ? [] : [$"kube-apiserver {lost}"], found.Items);
        Assert.Equal((false, lost.Length > 0), (found.Blocks, found.Fix is not null));
    }

    [Fact]
    public void Flags_OfTheNewKubeadm_AreNone() =>
        Assert.Null(StaticPodCheck.Of(Pod("host", "--new=1") + Pod("kubeadm", "--old=1") + Pod("kubeadm", "--new=1")).Fix);

    [Fact]
    public void Volume_OnlyInTheManifest_IsNamed() =>
        Assert.Equal(
            ["kube-apiserver volume /var/audit at /var/audit"],
            StaticPodCheck.Of(Pod("host", "--a", "/var/audit/") + Pod("kubeadm", "--a")).Items
        );

    [Theory]
    [InlineData("--a=1", "/etc/keys", true)]
    [InlineData("--encryption-provider-config=/etc/keys/b.yaml", "/etc/keys", true)]
    [InlineData(Encrypts, "/etc/key", true)]
    [InlineData(Encrypts, "/etc/keys", false)]
    [InlineData(Encrypts, "/etc/keys/a.yaml", false)]
    public void Encryption_FlagOrFileWouldBeLost_Blocks(string flags, string volume, bool blocks) =>
        Assert.Equal(blocks, StaticPodCheck.Of(Pod("host", Encrypts) + Pod("kubeadm", flags, volume)).Blocks);

    [Theory]
    [InlineData("--a=1", "# failed\nno kubeadm\n", false)]
    [InlineData(Encrypts, "# failed\nno kubeadm\n", true)]
    [InlineData("--a=1", "spec: twice\n", false)]
    public void Manifests_CannotBeCompared_BlockOnlyWithEncryption(string flags, string rest, bool blocks)
    {
        var found = StaticPodCheck.Of(Pod("host", flags) + rest);

        Assert.Equal((blocks, UpgradesMessages.NotCompared), (found.Blocks, found.Measured));
    }

    [Fact]
    public void Step_EncryptionWouldBeLost_FailsWithTheWayOut()
    {
        var e = new StepBench(Step, "h1").On("h1", "manifests", Pod("host", Encrypts) + Pod("kubeadm", "--a")).RunFails();

        Assert.Equal(FailureKind.Configuration, e.Kind);
        Assert.Contains("kubectl -n kube-system edit configmap kubeadm-config", e.Message, StringComparison.Ordinal);
        Assert.Contains("kube-apiserver --encryption-provider-config", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Script_ConfigurationIsNewerThanKubeadm_ConvertsIt()
    {
        using var box = new Sandbox();
        const string Volumes = "  extraVolumes:\n  - name: keys\n    hostPath: /keys\n";
        box.Folder.Write("map", $"apiServer:\n  extraArgs:\n  - name: v\n    value: \"2\"\n{Volumes}apiVersion: kubeadm.k8s.io/v1beta4\n");
        box.Folder.Program("kubectl", "cat map\n");
        box.Folder.Program("unshare", "cat > given; ! grep -q v1beta4 given\n");

        await box.RunPlannedAsync(Step, "h1", "manifests");

        Assert.StartsWith(
            $"apiServer:\n  extraArgs:\n    v: \"2\"\n{Volumes}apiVersion: kubeadm.k8s.io/v1beta3\n",
            box.Folder.Read("given"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Script_MountFails_LeavesTheManifestsAlone()
    {
        using var box = new Sandbox();
        box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "kind: Pod\n");
        box.Folder.Program("kubectl", "echo 'kind: ClusterConfiguration'\n");
        box.Folder.Program("unshare", "shift; exec \"$@\"\n");
        box.Folder.Program("mount", "echo 'mount: permission denied' >&2; exit 1\n");

        var result = await box.RunPlannedAsync(Step, "h1", "manifests");

        Assert.Equal(["mount: permission denied"], StaticPodCheck.Of(result.Output).Items);
        Assert.Single(Directory.GetFiles(box.Folder["etc/kubernetes/manifests"]));
    }

    internal static string Pod(string source, string flags, string volume = "/etc/keys") =>
        $$"""
            # {{source}} kube-apiserver
            spec:
              containers:
              - name: kube-apiserver
                command: [kube-apiserver, {{string.Join(", ", flags.Split(' ').Select(f => $"\"{f}\""))}}]
                volumeMounts:
                - {name: of-{{source}}, mountPath: {{volume}} }
              volumes:
              - name: of-{{source}}
                hostPath: {path: {{volume}} }

            """;
}
