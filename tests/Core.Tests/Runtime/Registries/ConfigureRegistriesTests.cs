using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;
using static ClusterPanel.Core.Tests.Runtime.RegistrySamples;

namespace ClusterPanel.Core.Tests.Runtime;

public sealed class ConfigureRegistriesTests : IDisposable
{
    private const string Settings = "etc/containerd/config.toml",
        HostsToml = "etc/containerd/certs.d/docker.io/hosts.toml",
        Mark = "var/lib/clusterpanel/installed/containerd",
        Table = "[plugins.\"io.containerd.grpc.v1.cri\".registry",
        Defaults = $"version = 2\n{Table}]\n  config_path = \"\"\n{Table}.mirrors]\n";

    private readonly Sandbox _box = new();
    private RuntimeKind _runtime = RuntimeKind.Containerd;

    public ConfigureRegistriesTests()
    {
        _box.Containerd("", version: "v1.7.24");
        _box.Folder.Program("sync", ":");
        _box.Folder.Program("crictl", ":");
        _box.Folder.Program("journalctl", "echo 'invalid plugin config'; echo 'invalid: auth = dTpw'");
        _box.Folder.Program("systemctl", "[ $1 = reset-failed ] || echo $1 >> started");
        _box.Folder.Write("started", "");
        _box.Folder.Write(Mark, "");
        _box.Folder.Write(Settings, Defaults);
    }

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Write_Changes_RestartOnlyForLogins()
    {
        await WriteAsync(Hub, Own);
        await WriteAsync(Hub with { Mirrors = ["https://b.example/v2/hub/", "https://c.example", "https://c.example/v2"] }, Own);

        Assert.Single(_box.Started);
        Assert.Equal(2, _box.Folder.Read(HostsToml).AsSpan().Count("[host."));
        Assert.Contains("override_path = true\n[host.\"https://c.example/v2\"]", _box.Folder.Read(HostsToml));
        Assert.Contains($"{Table}.configs.\"{Own.Host}\".auth]\n  auth = \"dTpw\"", _box.Folder.Read(Settings));
        Assert.Equal("600\n", (await _box.RunAsync($"stat -c %a {Settings}")).Output);

        await WriteAsync();

        Assert.Equal(2, _box.Started.Length);
        Assert.DoesNotContain("dTpw", _box.Folder.Read(Settings));
        Assert.Empty(Directory.GetFileSystemEntries(_box.Folder["etc/containerd/certs.d"]));
    }

    [Theory]
    [InlineData("v1.4.3", "docker.io", false)]
    [InlineData("v1.7.24", "quay.io", true)]
    public async Task Write_HostsTomlImpossible_UsesTables(string version, string present, bool stays)
    {
        _box.Containerd("", version: version);
        _box.Folder.Write(Settings, $"{Defaults}{Table}.mirrors.\"{present}\"]\n  endpoint = [\"https://registry-1.docker.io\"]\n");

        await WriteAsync(Hub, Own);

        var text = _box.Folder.Read(Settings);
        Assert.StartsWith(Defaults, text);
        Assert.Contains($"{Table}.mirrors.\"docker.io\"]\n  endpoint = [\"https://own.example:5000/v2\"]", text);
        Assert.Contains($"{Table}.configs.\"{Own.Host}\".tls]\n  ca_file = ", text);
        Assert.Equal(stays, text.Contains("registry-1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Write_ContainerdDoesNotStart_GoesBack(bool afterKill)
    {
        if (afterKill)
        {
            _box.Folder.Program("systemctl", "kill -KILL $PPID");
            await RunAsync("write-registries", Own);
            Assert.Equal("differs", await StateAsync(Own));
        }

        _box.Folder.Program("systemctl", $"! grep -q auth {Settings}");
        var result = await RunAsync("write-registries", Own);

        Assert.Equal(1, result.ExitCode);
        Assert.EndsWith("invalid plugin config\n", result.Error);
        Assert.Equal(Defaults, _box.Folder.Read(Settings));
    }

    [Theory]
    [InlineData(HostsToml)]
    [InlineData("etc/containerd/certs.d/docker.io/ca.crt")]
    public async Task State_OwnersFile_IsNamed(string file)
    {
        _box.Folder.Write(file, "own");

        Assert.Equal("owned /" + file, await StateAsync(Hub));
    }

    [Fact]
    public async Task State_EditedFile_StaysUntilItsSettingsChange()
    {
        await WriteAsync(Hub);
        _box.Folder.Write(HostsToml, "edited");

        Assert.Equal("right", await StateAsync(Hub));
        Assert.Equal("right", await StateAsync());
        Assert.Equal("owned /" + HostsToml, await StateAsync(Hub, Own));
    }

    [Fact]
    public async Task Write_OwnersContainerd_GetsOnlyFilesThatCleaningRemoves()
    {
        File.Delete(_box.Folder[Mark]);
        Assert.Matches("^foreign .*config_path", await StateAsync(Hub));
        _box.Folder.Write(Settings, $"version = 2\n{Table}]\nconfig_path='{_box.Folder["etc/own"]}' # ours\n");
        Assert.Matches("^foreign .*auth]$", await StateAsync(Own));

        await WriteAsync(Hub);
        Assert.Contains(Own.Host, _box.Folder.Read("etc/own/docker.io/hosts.toml"));
        await _box.RunAsync(ShellScript.Text("remove-setting-files"));

        Assert.False(Directory.Exists(_box.Folder["etc/own"]));
        Assert.Empty(_box.Started);
    }

    [Theory]
    [InlineData("dTpw", "^right$")]
    [InlineData("dTpwcA==", "^foreign .*auth as in the settings$")]
    public async Task State_OwnersContainerdHasALogin_IsRightOnlyWithThatOfTheSettings(string login, string state)
    {
        File.Delete(_box.Folder[Mark]);
        _box.Folder.Write(Settings, $"{Defaults}{Table}.configs.\"{Own.Host}\".auth]\n  auth = '{login}'\n");

        Assert.Matches(state, await StateAsync(Own with { Ca = null }));
    }

    [Fact]
    public async Task Write_OwnerHasCertificatesInASecondFolder_KeepsThatFolder()
    {
        var text = _box.Localize($"version = 2\n{Table}]\nconfig_path = '/etc/containerd/certs.d:/etc/docker/certs.d'\n");
        _box.Folder.Write(Settings, text);
        _box.Folder.Write("etc/docker/certs.d/quay.io/ca.crt", "own");

        await WriteAsync(Hub);

        Assert.Equal(text, _box.Folder.Read(Settings));
    }

    [Fact]
    public async Task Write_Docker_ReloadsMirrorsAndGivesKubeletTheLogins()
    {
        _runtime = RuntimeKind.Docker;
        _box.Folder.Write("etc/docker/daemon.json", "{\n  \"iptables\": false\n}\n");
        _box.Folder.Program("docker", @"grep -o '\[.*\]' etc/docker/daemon.json");
        Assert.StartsWith("foreign ", await StateAsync(Hub));
        _box.Folder.Write("var/lib/clusterpanel/installed/docker", "");

        await WriteAsync(Hub);
        await WriteAsync(Own);

        Assert.Equal(["kill", "kill", "try-restart"], _box.Started);
        Assert.Equal("{\"auths\": {\"own.example:5000\": {\"auth\": \"dTpw\"}}}\n", _box.Folder.Read(".docker/config.json"));
    }

    [Fact]
    public void Run_LoginOfDockerHub_IsInputForItsServer()
    {
        var bench = new StepBench("registries", "h1", s => s with { Registries = [Own with { Host = Hub.Host, Password = new("id") }] });
        bench.Clusters.Secrets["id"] = [.. "p"u8];

        bench.On("h1", "registries", "differs", "right").Run();

        Assert.Equal("registry-1.docker.io dTpw\n", bench.Inputs["write-registries"]);
    }

    [Fact]
    public async Task State_OwnersDefaultWouldBeHidden_NeedsTheFolderAsConsent()
    {
        _box.Folder.Write("etc/containerd/certs.d/_default/hosts.toml", "own");
        Assert.Equal("hides /etc/containerd/certs.d/docker.io", await StateAsync(Hub));

        Directory.CreateDirectory(_box.Folder["etc/containerd/certs.d/docker.io"]);
        await WriteAsync(Hub);
    }

    [Fact]
    public void Run_OwnersFile_FailsBeforeAnyChange()
    {
        var bench = new StepBench("registries", "h1").On("h1", "registries", "owned /a");

        Assert.Contains(RegistryMessages.OwnedByOthers("/a").English, bench.RunFails().Message);
        Assert.Empty(bench.Changes);
    }

    [Theory]
    [InlineData(":", "differs")]
    [InlineData($"echo '# by the owner' >> {Settings}", "differs")]
    [InlineData($"sed -i s/dTpw/dTpx/ {Settings}", "damaged")]
    [InlineData($"echo 'version = 2' > {Settings}", "damaged")]
    [InlineData($"rm {HostsToml}", "damaged")]
    [InlineData("touch var/lib/clusterpanel/registries/writing", "damaged")]
    public async Task Comparison_NodeHasOtherRegistries_TellsAChangeOfThePanelFromDamage(string edit, string answer)
    {
        Assert.Equal("damaged", await CompareAsync(PullSetting.Registries, Samples.Spec() with { Registries = [Hub] }));
        await WriteAsync(Hub, Own);
        await _box.RunAsync($"{edit}; touch -d '2 minutes ago' var/lib/clusterpanel/registries");

        Assert.Equal(answer, await CompareAsync(PullSetting.Registries, Samples.Spec() with { Registries = [Hub] }));
    }

    [Fact]
    public async Task Comparison_ChangeHasRemovedTheLastLogin_IsNoDamage()
    {
        await WriteAsync(Hub, Own);
        await WriteAsync(Hub);

        Assert.Equal("right", await CompareAsync(PullSetting.Registries, Samples.Spec() with { Registries = [Hub] }));
        Assert.Equal(
            "differs",
            await CompareAsync(PullSetting.Registries, Samples.Spec() with { Registries = [Hub, Own] }, $"{Own.Host} dTpw\n")
        );
    }

    [Theory]
    [InlineData(":", "differs")]
    [InlineData("echo A=b >> $own.env", "damaged")]
    [InlineData("rm $own.conf", "damaged")]
    public async Task Comparison_NodeHasAnotherProxy_TellsAChangeOfThePanelFromDamage(string edit, string answer)
    {
        const string Old = "http://old.example\n";
        var spec = Samples.Spec() with { ImageProxy = new("http://old.example") };
        var write = new ConfigureImageProxy().Commands(new(Samples.ClusterId, spec, null), spec.Members[0])[1].Script;
        _box.Folder.Program("ip", ":");
        _box.Folder.Program("systemctl", "[ $1 != is-active ]");
        Assert.Equal("damaged", await CompareAsync(PullSetting.Proxy, spec, Old));
        await _box.RunAsync("set -eu\n" + write, Old);
        Assert.Equal("right", await CompareAsync(PullSetting.Proxy, spec, Old));

        await _box.RunAsync("set -eu\n" + write, "http://new.example\n");
        await _box.RunAsync($"own=etc/systemd/system/containerd.service.d/clusterpanel-proxy; {edit}");

        Assert.Equal(answer, await CompareAsync(PullSetting.Proxy, spec, Old));
    }

    private async Task<string> CompareAsync(PullSetting setting, ClusterSpec spec, string input = "") =>
        (await _box.RunAsync("set -eu\n" + Core.Changes.PullComparison.Script(setting, spec, spec.Members[0]), input)).Output.Trim();

    private async Task WriteAsync(params Registry[] registries)
    {
        Assert.Equal("differs", await StateAsync(registries));
        var result = await RunAsync("write-registries", registries);
        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("right", await StateAsync(registries));
    }

    private async Task<string> StateAsync(params Registry[] registries) =>
        _box.Globalize((await RunAsync("registries", registries)).Output).Trim();

    private Task<ToolResult> RunAsync(string key, params Registry[] registries)
    {
        var spec = Samples.Spec() with { Registries = registries, Runtime = _runtime };
        var command = new ConfigureRegistries().Commands(new(Samples.ClusterId, spec, null), spec.Members[0]).Single(c => c.Key == key);
        return _box.RunAsync(
            "set -eu\n" + command.Script,
            string.Concat(registries.Where(r => r.User is not null).Select(r => $"{r.Host} dTpw\n"))
        );
    }
}
