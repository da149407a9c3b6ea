using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class UpdateEtcdTests : IDisposable
{
    private const string Manifest = "etc/kubernetes/manifests/etcd.yaml",
        Kept = "var/lib/clusterpanel/settings/previous-etcd/etcd.yaml";
    private const string Before = "    - --own=flag\n    image: mirror.example:5000/etcd:3.5.21-0\n",
        After = "    - --own=flag\n    image: registry.k8s.io/etcd:3.5.32-0\n";

    private readonly Sandbox _box = new();
    private readonly StepBench _bench = new StepBench("update-etcd", "h1").On("h1", "api-ready", "").Takes("h1", "state", 20);

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("old", "h2", true)]
    [InlineData("right", "h2", false)]
    [InlineData("begun", "h2!", true)]
    public void RunAsync_EachState_RunsTheUpdateUnlessItIsComplete(string state, string other, bool runs)
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", other, "h3")).On("h1", "state", state + "\n").Run();

        Assert.Equal(runs ? ["h1 update"] : [], _bench.Changes);
    }

    [Theory]
    [InlineData("old", "h2!", "h2 unhealthy")]
    [InlineData("old", "h2?", "2380 unhealthy")]
    [InlineData("", "h2", "does not respond")]
    public void RunAsync_AMemberIsNotHealthy_DoesNotRestartEtcd(string state, string other, string why)
    {
        var e = _bench.On("h1", "members", Etcdctl.Members("h1", other, "h3")).On("h1", "state", state + "\n").RunFails();

        Assert.Contains(why, e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Theory]
    [InlineData("3.5.9", "old\n")]
    [InlineData("3.5.25", "old\n")]
    [InlineData("3.5.26", "right\n")]
    [InlineData("3.6.4", "right\n")]
    [InlineData("", "")]
    public async Task State_EachVersion_IsOldOnlyBeforeTheNeededPatch(string version, string state)
    {
        Master(version, "");

        Assert.Equal(state, (await RunAsync("state")).Output);
    }

    [Theory]
    [InlineData("update", false, "3.5.32", 0, After)]
    [InlineData("update", false, "3.5.24", 1, Before)]
    [InlineData("update", false, "", 1, Before)]
    [InlineData("update", true, "3.5.32", 0, After)]
    [InlineData("update", true, "", 1, Before)]
    [InlineData("restore", true, "3.5.32", 0, After)]
    [InlineData("restore", true, "", 0, Before)]
    [InlineData("restore", false, "3.5.32", 0, Before)]
    public async Task Manifest_NewImage_StaysOnlyIfItRunsThePatch(
        string key,
        bool wasInterrupted,
        string version,
        int code,
        string manifest
    )
    {
        Master("3.5.21", version);
        if (wasInterrupted)
        {
            _box.Folder.Write(Kept, Before);
            _box.Folder.Write(Kept.Replace("/etcd.yaml", "/written/etcd.yaml", StringComparison.Ordinal), After);
            _box.Folder.Write(Manifest, After);
            Assert.Equal("begun\n", (await RunAsync("state")).Output);
        }

        var result = await RunAsync(key);

        Assert.Equal((code, manifest, false), (result.ExitCode, _box.Folder.Read(Manifest), File.Exists(_box.Folder[Kept])));
    }

    [Theory]
    [InlineData("3.6.8", "registry.k8s.io/etcd:3.6.16-0")]
    [InlineData("3.6.18", "mirror.example/etcd:3.6.18-0")]
    public async Task Manifest_BeforeEtcd37_GetsAnEarlySnapshotAndNoOlderImage(string running, string image)
    {
        var package = Samples.OtherPackage("v1.37.0", m => m with { Images = ["registry.k8s.io/etcd:3.6.16-0"] });
        var spec = Samples.Spec("v1.37.0");
        var scripts = new UpdateEtcd()
            .Commands(new(Samples.ClusterId, spec, package), spec.Members[0])
            .ToDictionary(c => c.Key, c => c.Script);
        Master(running, "3.6.16");
        _box.Folder.Write(Manifest, $"    - --data-dir=/d\n    - --snapshot-count=10000\n    image: mirror.example/etcd:{running}-0\n");
        Assert.Equal("old\n", (await _box.RunAsync(scripts["state"])).Output);

        var result = await _box.RunAsync(Samples.Fence.Guard(scripts["update"]));

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal($"    - --data-dir=/d\n    - {EtcdUpdate.EarlySnapshot}\n    image: {image}\n", _box.Folder.Read(Manifest));
        Assert.Equal("right\n", (await _box.RunAsync(scripts["state"])).Output);
    }

    private Task<ToolResult> RunAsync(string key) => _box.RunPlannedAsync("update-etcd", "h1", key);

    // The versions that etcd reports with each manifest. Without one, it does not respond.
    private void Master(string before, string after)
    {
        _box.Folder.Write(Manifest, Before);
        EtcdShellTests.Kubelet(
            _box,
            $$$"""
            if grep -q registry.k8s.io {{{_box.Folder[Manifest]}}}; then version={{{after}}}; else version={{{before}}}; fi
            [ "$version" ] || exit 1
            case "$*" in
              *json*) printf '[{"Status":{"version":"%s","storageVersion":"3.5.0"}}]\n' "$version" ;;
              *health*) echo 'it is healthy: ' ;;
            esac
            """
        );
        _box.Folder.Program("kubectl", $"cat {_box.Folder[Manifest]}\n");
    }
}
