using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class KeptEtcdDataTests : IDisposable
{
    private readonly Sandbox _host = new();

    public KeptEtcdDataTests() => Array.ForEach(["systemctl", "crictl", "docker", "sync"], name => _host.Folder.Program(name, ":"));

    [Fact]
    public async Task SetAside_WithADataDirectory_StaysOnItsDisk()
    {
        var spec = Samples.Spec() with { DataDirectory = "/var/lib/disk" };
        _host.Folder.Write("var/lib/disk/clusterpanel/etcd/member/db", "data");

        await _host.RunAsync(new SetEtcdDataAside().Commands(new(Samples.ClusterId, spec, null), spec.Members[0])[0].Script);

        var kept = Assert.Single(Directory.GetDirectories(_host.Folder["var/lib/disk"], "etcd-before-rebuild-*"));
        Assert.True(File.Exists($"{kept}/member/db"));
    }

    [Theory]
    [InlineData("echo \"$5\"", "20 100\n")]
    [InlineData("echo /", "")]
    public async Task Room_DiskIsFull_LacksOnlyForACopyFromAnotherMount(string findmnt, string lacking) =>
        Assert.Equal(lacking, (await RunOnFullDiskAsync("room-for-etcd", findmnt)).Output);

    [Theory]
    [InlineData("stop-for-restore")]
    [InlineData("set-etcd-aside")]
    public async Task Stop_NoRoomForTheCopy_LeavesEtcdRunning(string script)
    {
        var manifest = _host.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "");

        Assert.Contains("too little free space", (await RunOnFullDiskAsync(script, "echo \"$5\"")).Error, StringComparison.Ordinal);
        Assert.True(File.Exists(manifest));
    }

    [Fact]
    public void Check_NoRoom_NamesBothSizes()
    {
        new StepBench("room-for-etcd", "h1").On("h1", "room", "").Run();

        Assert.Matches("needs 100 MiB.* 20 MiB free", new StepBench("room-for-etcd", "h1").On("h1", "room", "20 100").RunFails().Message);
    }

    public void Dispose() => _host.Dispose();

    private Task<ToolResult> RunOnFullDiskAsync(string script, string findmnt)
    {
        _host.Folder.Write("var/lib/etcd/member/db", "data");
        _host.Folder.Program("findmnt", findmnt);
        _host.Folder.Program("df", "echo; echo disk 1 1 20480 99% /");
        return _host.RunAsync(KeptEtcdData.Script(script, Samples.Spec(), KeptEtcdData.BeforeRestore(Samples.Spec())));
    }
}
