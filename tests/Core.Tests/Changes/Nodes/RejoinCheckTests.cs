using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class RejoinCheckTests
{
    private static readonly RebuildNode Rebuild = new(Samples.ClusterId, Samples.HostId(4), new());

    private readonly ClusterChangeBench _bench = new();
    private readonly RejoiningHosts _hosts;

    public RejoinCheckTests() => _hosts = new(_bench);

    [Fact]
    public async Task Rebuild_RuntimeDoesNotFit_IsRefusedOnlyIfItIsTheOwners()
    {
        _hosts.Lines = "containerd with another bin_dir";
        Assert.Matches("^h4 could not join.*another bin_dir", (await RefusalAsync()).Message);

        _hosts.Owner = "";
        Assert.Equal("runtime:h4", Assert.Single((await RefusalAsync()).Risks).Name);

        _hosts.Lines += "\nours containerd";
        await _bench.PlanAsync(Rebuild);
    }

    [Fact]
    public async Task Rebuild_OwnersRuntimeIsOnlyStopped_IsPlanned()
    {
        (_hosts.MoreFacts, _hosts.Lines) = ("runtime containerd 1.6.20 stopped", $"containerd {RejoiningHosts.Driver}");

        Assert.Equal("send-package", (await _bench.PlanAsync(Rebuild)).Stages[1].Step);
    }

    [Fact]
    public async Task Rebuild_ReadyMaster_GetsThePackageAndChecksItsSettingsBeforeItLeaves()
    {
        var master = _bench.Cluster.Spec.Members[1];
        _bench.Api.Nodes.Add(new(master.NodeName, master.Role, true, Samples.OldVersion, master.Address, null, true));

        var plan = await _bench.PlanAsync(Rebuild with { HostId = master.HostId });

        Assert.Equal(
            ["allow-joins", "send-package", "check-settings", "room-for-etcd", "snapshot-etcd"],
            plan.Stages.Take(5).Select(s => s.Step)
        );
        Assert.Distinct(plan.Stages.Select(s => s.Key));
    }

    [Fact]
    public async Task Rebuild_DiskIsFull_IsARiskUnlessPodsFillIt()
    {
        _hosts.FreeMiB = 10;
        Assert.Equal("disk:h4", Assert.Single((await RefusalAsync()).Risks).Name);

        _hosts.PodsMiB = 5000;
        var plan = await _bench.PlanAsync(Rebuild);

        Assert.Equal("split-package", plan.Stages[1].Step);
        Assert.DoesNotContain(plan.Stages.TakeWhile(s => s.Step != "reset-node"), s => s.Step == "send-package");
    }

    [Theory]
    [InlineData("missing-module overlay", "", "kernel-modules:h4", "send-package")]
    [InlineData("immutable /etc/hosts", "", "files:h4", "send-package")]
    [InlineData("", "data unused\ndata unmounted", "data-disk:h4", "split-package")]
    public async Task Rebuild_HostHasChangedSinceItsJoin_NeedsAcceptance(string facts, string lines, string risk, string first)
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { DataDirectory = "/data" };
        (_hosts.MoreFacts, _hosts.Lines) = (facts, lines);

        Assert.Equal(risk, Assert.Single((await RefusalAsync()).Risks).Name);
        Assert.Equal(first, (await _bench.PlanAsync(Rebuild with { Accepted = [risk] })).Stages[1].Step);
    }

    [Fact]
    public async Task Rebuild_DataDiskIsNotMountedAndTheOneBelowIsUnfit_NamesTheMountFirst()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { DataDirectory = "/data" };
        _hosts.Lines = "data unused\ndata unmounted";
        _hosts.Disk = "unfit overlay";

        Assert.Matches("/data is not mounted on h4.*overlay", (await RefusalAsync()).Message);
    }

    [Fact]
    public void Split_PanelLacksSpace_Fails()
    {
        var bench = new StepBench("split-package", "h1").On("h1", "compression", "zstd");
        bench.Pieces.Obstacle = "400 MiB are free";

        Assert.Contains("400 MiB are free", bench.RunFails().Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("echo 'SystemdCgroup = true'", "systemd")]
    [InlineData("echo 'bin_dir = \"/usr/lib/cni\"'", "with another bin_dir")]
    [InlineData("exit 1", "with invalid settings")]
    public async Task Script_ContainerdIsStoppedAndTheDiskIsGone_JudgesItsSettings(string containerd, string state)
    {
        using var host = new Sandbox();
        host.Folder.Program("containerd", containerd);
        host.Folder.Program("systemctl", "[ $1 = cat ]");

        var result = await host.RunAsync(RejoiningHost.Script(Samples.Spec() with { DataDirectory = "/var/lib/disk" }));

        Assert.Equal($"containerd {state}\ndata unused\ndata unmounted\n", result.Output);
    }

    [Fact]
    public async Task FreedSpace_PodsHaveData_CountsAllButPersistentVolumes()
    {
        using var host = new Sandbox();
        string[] folders = ["kubelet/pods/a/volumes/kubernetes.io~empty-dir", "kubelet/pods/a/volumes/kubernetes.io~nfs", "layer"];
        Array.ForEach(folders, folder => host.Folder.Write($"var/lib/{folder}/file", ""));
        host.Folder.Write(
            "proc/mounts",
            $"overlay /task/k8s.io/a/rootfs overlay rw,upperdir={host.Folder["var/lib/layer"]},workdir=/w 0 0\n"
        );
        host.Folder.Program("du", "echo 1000 $2");

        var result = await host.RunAsync(RejoinSpace.FreedScript("/var/lib/etcd", Samples.Package()));

        Assert.Equal("2000\n", result.Output);
    }

    private Task<ConflictException> RefusalAsync() => Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Rebuild));
}
