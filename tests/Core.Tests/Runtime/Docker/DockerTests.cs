using System.Text.Json;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>Runs the scripts for Docker, with a program of the test instead of docker.</summary>
public sealed class DockerTests : IDisposable
{
    private const string Kube = "var/lib/clusterpanel/package/0123456789abcdef/kube/";
    private readonly Sandbox _box = new();

    public DockerTests()
    {
        _box.Folder.Program("systemctl", "exit 0\n");
        Directory.CreateDirectory(_box.Folder["usr/bin"]);
    }

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Install_ArchiveOfThePackage_InstallsItsProgramsWithTheUnitAndSettingsOfThePanel()
    {
        _box.Folder.Write("programs/docker/dockerd", "daemon");
        _box.Folder.Write("programs/docker/docker", "client");
        Directory.CreateDirectory(_box.Folder[Kube + "docker"]);
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        Assert.Equal(
            0,
            (await Tool.RunAsync("tar", "-czf", _box.Folder[Kube + "docker/docker.tgz"], "-C", _box.Folder["programs"], "docker")).ExitCode
        );

        var result = await RunAsync("container-runtime", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(["docker", "dockerd"], Directory.GetFiles(_box.Folder["usr/bin"]).Select(Path.GetFileName).Order());
        using var settings = JsonDocument.Parse(_box.Folder.Read("etc/docker/daemon.json"));
        Assert.Equal("native.cgroupdriver=cgroupfs", settings.RootElement.GetProperty("exec-opts")[0].GetString());
        Assert.Contains("ExecStart=", _box.Folder.Read("etc/systemd/system/docker.service"), StringComparison.Ordinal);
        Assert.True(File.Exists(_box.Folder["var/lib/clusterpanel/installed/docker"]));
    }

    [Theory]
    [InlineData(" API version:      1.41 (minimum version 1.12)", "right")]
    [InlineData(" API version:      1.52 (minimum version 1.44)", "foreign too new for this kubelet")]
    public async Task Check_ExistingDocker_IsAcceptedIfKubeletSupportsItsApi(string version, string state)
    {
        _box.Folder.Program("dockerd", "exit 0\n");
        _box.Folder.Program("docker", $"echo '{version}'\n");

        Assert.Equal(state + "\n", (await RunAsync("container-runtime", "runtime")).Output);
    }

    [Theory]
    [InlineData("systemd")]
    [InlineData("cgroupfs")]
    public async Task KubernetesBinaries_EachDocker_SetsItsCgroupDriverInKubelet(string driver)
    {
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        _box.Folder.Program("docker", $"printf ' Logging Driver: json-file\\n Cgroup Driver: {driver}\\n Cgroup Version: 1\\n'\n");

        Assert.Equal(0, (await RunAsync("kubernetes-binaries", "install-binaries")).ExitCode);

        Assert.EndsWith(
            $" $KUBELET_EXTRA_ARGS --cgroup-driver={driver}\n",
            _box.Folder.Read("etc/systemd/system/kubelet.service.d/10-kubeadm.conf")
        );
        Assert.Equal("right\n", (await RunAsync("kubernetes-binaries", "binaries")).Output);
    }

    [Theory]
    [InlineData("--network-plugin=cni --cgroup-driver=systemd", "docker exec -e ETCDCTL_API=3 4711 etcdctl version")]
    [InlineData("--container-runtime=remote", "crictl exec 4711 etcdctl version")]
    public async Task Inside_EachRuntime_UsesTheOneOfKubelet(string flags, string call)
    {
        _box.Folder.Write("var/lib/kubelet/kubeadm-flags.env", $"KUBELET_KUBEADM_ARGS=\"{flags}\"\n");
        foreach (var program in (string[])["docker", "crictl"])
        {
            _box.Folder.Program(program, $"if [ \"$1\" = ps ]; then echo 4711; else echo \"{program} $*\"; fi\n");
        }

        Assert.Equal(call + "\n", (await _box.RunAsync($"{ShellScript.Text("container-functions")}\ninside etcd etcdctl version")).Output);
    }

    [Fact]
    public async Task Install_HostHasItsOwnContainerd_IsRefusedAndKeepsIt()
    {
        _box.Folder.Write("usr/bin/containerd", "own");

        var result = await RunAsync("container-runtime", "install-runtime");

        Assert.Equal(1, result.ExitCode);
        Assert.StartsWith("the package's Docker would replace the containerd on this host", result.Error, StringComparison.Ordinal);
        Assert.Equal("own", _box.Folder.Read("usr/bin/containerd"));
    }

    [Fact]
    public async Task Import_AgainAfterTheOwnerBuiltAnImage_ListsOnlyThoseOfThePackageThatAreNew()
    {
        _box.Folder.Write("var/lib/clusterpanel/before/images", "k8s.gcr.io/pause:3.2\nnginx:1\n");
        _box.Folder.Program("docker", "[ \"$1\" != images ] || printf '%s\\n' k8s.gcr.io/pause:3.2 nginx:1 own/app:2\n");

        var result = await RunAsync("import-images", "import");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(
            "k8s.gcr.io/etcd:3.5.0-0\nk8s.gcr.io/kube-apiserver:v1.18.3\nk8s.gcr.io/pause:3.10\n",
            _box.Folder.Read("var/lib/clusterpanel/before/imported")
        );
    }

    // Removes only the cluster's containers and images from an existing Docker: the owner has built another image since.
    [Fact]
    public async Task Reset_ExistingDocker_KeepsRunningWithItsOwnContent()
    {
        _box.Folder.Write("var/lib/clusterpanel/before/images", "nginx:1\n");
        _box.Folder.Write("var/lib/clusterpanel/before/imported", "k8s.gcr.io/pause:3.2\n");
        _box.Folder.Program("systemctl", $"echo \"systemctl $*\" >> {_box.Folder.Path}/calls\n");
        _box.Folder.Program(
            "docker",
            $$"""
            case "$1" in
              ps) case "$*" in *io.kubernetes.pod.uid*) echo pod ;; *) echo pod; echo own ;; esac ;;
              images) printf '%s\n' nginx:1 k8s.gcr.io/pause:3.2 own/app:2 ;;
              *) echo "docker $*" >> {{_box.Folder.Path}}/calls ;;
            esac
            """
        );
        _box.Folder.Program("find", "exit 0\n");

        await RunAsync("clean-host", "reset");

        var calls = _box.Folder.Read("calls").Split('\n');
        Assert.Equal(
            ["docker rm -f -v pod", "docker rmi k8s.gcr.io/pause:3.2"],
            calls.Where(c => c.StartsWith("docker", StringComparison.Ordinal))
        );
        Assert.DoesNotContain(calls, c => c.Contains(" docker", StringComparison.Ordinal));
    }

    private Task<ToolResult> RunAsync(string step, string key) => _box.RunPlannedAsync(step, "h1", key, version: Samples.DockerVersion);
}
