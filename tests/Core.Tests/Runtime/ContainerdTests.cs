using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>Runs the scripts for containerd, with a bundle and programs of the test.</summary>
public sealed class ContainerdTests : IDisposable
{
    private const string Kube = "var/lib/clusterpanel/package/0123456789abcdef/kube/";

    private const string Runc =
        "[plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes.runc]\n  runtime_type = \"io.containerd.runc.v2\"\n";

    private const string Options = "[plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes.runc.options]\n";

    private const string Nvidia = "[plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes.nvidia.options]\n";

    private readonly Sandbox _box = new();

    public ContainerdTests()
    {
        // Nothing is unpacked to /, where others have their files.
        _box.Folder.Program("tar", "for a; do [ \"$a\" != / ] || { echo 'tar: unpacks to /' >&2; exit 2; }; done\nexec /bin/tar \"$@\"\n");
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Program("runc", "echo 'runc version 1.0.0-rc92'\n");
        _box.Folder.Program("ldconfig", "exit 0\n");
        _box.Folder.Program("stat", "echo 63677270\n");
    }

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Install_UpstreamsBundle_SkipsItsPodNetworkAndKeepsExistingFolders()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc);
        File.SetUnixFileMode(_box.Folder["etc"], UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Empty(Directory.GetFileSystemEntries(_box.Folder["etc/cni/net.d"]));
        Assert.Equal("unit", _box.Folder.Read("etc/systemd/system/containerd.service"));
        Assert.Equal(
            ("client", "runtime", "plugin"),
            (_box.Folder.Read("usr/local/bin/ctr"), _box.Folder.Read("usr/local/sbin/runc"), _box.Folder.Read("opt/cni/bin/bridge"))
        );
        Assert.False(Directory.Exists(_box.Folder[Kube + "containerd/files"]));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(_box.Folder["etc"]));
        Assert.Equal("runtime-endpoint: unix:///run/containerd/containerd.sock\n", _box.Folder.Read("etc/crictl.yaml"));
    }

    [Theory]
    [InlineData("echo 'GLIBC_2.34 not found' >&2; exit 1", "exit 0", "GLIBC_2.34 not found")]
    [InlineData("echo containerd x v1.6.4", "echo 'undefined symbol' >&2; exit 127", "undefined symbol")]
    [InlineData("echo containerd x v2.0.4", "exit 0", "cannot use the package's containerd v2.0.4")]
    [InlineData("[ $1 = --version ] && echo containerd x v1.6.4", "exit 0", "config.toml, which has your own settings")]
    [InlineData("echo containerd x v1.6.4", "exit 0", "")]
    public async Task Install_OnANode_ReplacesItsProgramsOnlyIfTheNewOnesRun(string containerd, string runc, string error)
    {
        _box.Folder.Write("bundle/usr/local/bin/containerd", $"#!/bin/sh\n{containerd}\n");
        await MakeBundleAsync($"#!/bin/sh\n{runc}\n");
        _box.Containerd(Runc);
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        string[] programs = ["usr/local/bin/containerd", "usr/local/sbin/runc"];
        _box.Folder.Write("etc/containerd/config.toml", "own");
        Array.ForEach(programs, p => _box.Folder.Write(p, "old"));

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal(error.Length == 0 ? 0 : 1, result.ExitCode);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
        Assert.All(programs, p => Assert.Equal(error.Length > 0, _box.Folder.Read(p) == "old"));
        Assert.Equal("own", _box.Folder.Read("etc/containerd/config.toml"));
    }

    [Theory]
    [InlineData("root = 'a'", false)]
    [InlineData("root = 'b'", true)]
    public async Task Install_OnANode_KeepsTheUnitAndEditedSettings(string line, bool isKept)
    {
        await MakeBundleAsync("#!/bin/sh\n");
        _box.Containerd("root = 'a'\nsandbox = 'default'\n");
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        _box.Folder.Write("etc/systemd/system/containerd.service", "own");
        _box.Folder.Write("etc/crictl.yaml", "own");
        var text = $"{line}\nsandbox = 'earlier'\nSystemdCgroup = true\n";
        _box.Folder.Write("etc/containerd/config.toml", text);

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, isKept), (result.ExitCode, _box.Folder.Read("etc/containerd/config.toml") == text));
        Assert.Equal(("own", "own"), (_box.Folder.Read("etc/systemd/system/containerd.service"), _box.Folder.Read("etc/crictl.yaml")));
    }

    [Fact]
    public async Task Install_ArchiveWithoutCrictl_ReplacesThatOfTheEarlierArchive()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc);
        _box.Folder.Write("usr/local/bin/crictl", "v1alpha2");
        _box.Folder.Write(Kube + "bin/crictl", "v1");

        await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal("v1", _box.Folder.Read("usr/local/bin/crictl"));
    }

    [Theory]
    [InlineData("3.10.0-1160.el7.x86_64", "false")]
    [InlineData("4.18.0-553.el8_10.x86_64", "true")]
    public async Task Install_DefaultsNeedALaterKernel_AreSwitchedOff(string kernel, string value)
    {
        await MakeBundleAsync();
        _box.Containerd("  enable_unprivileged_ports = true\n  enable_unprivileged_icmp = true\n");
        _box.Folder.Program("uname", $"echo {kernel}\n");

        await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.StartsWith(
            $"  enable_unprivileged_ports = {value}\n  enable_unprivileged_icmp = {value}\n",
            _box.Folder.Read("etc/containerd/config.toml")
        );
    }

    [Theory]
    [InlineData("exit 0", "^right$")]
    [InlineData("echo 'unknown service' >&2; exit 1", "^no response to .*/crictl .*: unknown service$")]
    public async Task Check_PanelsContainerd_MustRespondToCrictl(string crictl, string state)
    {
        _box.Containerd("SystemdCgroup = true\n");
        _box.Folder.Write("var/lib/clusterpanel/installed/containerd", "");
        _box.Folder.Write("etc/crictl.yaml", "");
        _box.Folder.Program("crictl", crictl);
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();

        Assert.Matches(state, (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);
    }

    [Fact]
    public async Task Install_FolderIsALinkToAnotherDisk_StaysALinkWithItsOwnersFiles()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc);
        _box.LinkToAnotherDisk("opt", "own");

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(_box.Folder["ssd/opt"], new DirectoryInfo(_box.Folder["opt"]).LinkTarget);
        Assert.Equal(["cni", "own"], Directory.GetDirectories(_box.Folder["ssd/opt"]).Select(Path.GetFileName).Order());
        Assert.Equal("plugin", _box.Folder.Read("ssd/opt/cni/bin/bridge"));
    }

    [Fact]
    public async Task Install_FilesAreLinksOfTheOwner_KeepsTheirTargetsAndRecordsTheLinks()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc);
        string[] links = ["etc/crictl.yaml", "etc/containerd/config.toml", "etc/systemd/system/containerd.service", "usr/local/bin/ctr"];
        var target = _box.Folder.Write("own", "own");
        foreach (var link in links)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_box.Folder[link])!);
            File.CreateSymbolicLink(_box.Folder[link], target);
        }

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("own", _box.Folder.Read("own"));
        Assert.All(links, l => Assert.Null(new FileInfo(_box.Folder[l]).LinkTarget));
        Assert.All(links, l =>
            Assert.Equal(target, new FileInfo(_box.Folder[$"var/lib/clusterpanel/before/files{_box.Folder[l]}"]).LinkTarget)
        );
    }

    // As versions 1.3, 1.4, 1.6 and 2.0 print it.
    [Theory]
    [InlineData(
        "sandbox_image = \"k8s.gcr.io/pause:3.1\"\n" + Runc,
        "sandbox_image = \"k8s.gcr.io/pause:3.2\"\n" + Runc + Options + "  SystemdCgroup = true\n"
    )]
    [InlineData(
        "  sandbox_image = \"k8s.gcr.io/pause:3.1\"\n" + Runc + Options + "[timeouts]\n",
        "  sandbox_image = \"k8s.gcr.io/pause:3.2\"\n" + Runc + Options + "            SystemdCgroup = true\n[timeouts]\n"
    )]
    [InlineData(
        "  sandbox_image = \"k8s.gcr.io/pause:3.6\"\n" + Options + "  Root = \"\"\n  SystemdCgroup = false\n",
        "  sandbox_image = \"k8s.gcr.io/pause:3.2\"\n" + Options + "            SystemdCgroup = true\n  Root = \"\"\n"
    )]
    [InlineData(
        "  sandbox = 'registry.k8s.io/pause:3.10'\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]\n",
        "  sandbox = 'k8s.gcr.io/pause:3.2'\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]\n"
            + "            SystemdCgroup = true\n"
    )]
    [InlineData(
        "default_runtime_name = \"nvidia\"\n" + Nvidia + "  BinaryName = \"n\"\n" + Options + "  SystemdCgroup = false\n",
        "default_runtime_name = \"nvidia\"\n"
            + Nvidia
            + "            SystemdCgroup = true\n  BinaryName = \"n\"\n"
            + Options
            + "            SystemdCgroup = true\n"
    )]
    [InlineData(
        Nvidia + "  SystemdCgroup = false\n" + Options,
        Nvidia + "  SystemdCgroup = true\n" + Options + "            SystemdCgroup = true\n"
    )]
    public async Task Install_ConfigurationOfEachVersion_GetsPauseImageAndCgroupDriver(string before, string after)
    {
        await MakeBundleAsync();
        _box.Containerd(before);

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(after, _box.Folder.Read("etc/containerd/config.toml"));
    }

    [Theory]
    [InlineData("lib64")]
    [InlineData("lib64/lib64")]
    public async Task Install_LibraryIsMissing_UsesThatOfThePackage(string folder)
    {
        await MakeBundleAsync();
        var library = _box.Folder["usr/local/lib/clusterpanel/lib/libseccomp.so.2"];
        _box.Containerd(Runc, $"[ -e {library} ] || {{ echo 'error while loading shared libraries: libseccomp.so.2' >&2; exit 127; }}\n");
        _box.Folder.Write($"{Kube}{folder}/libseccomp.so.2", "library");
        Directory.CreateDirectory(_box.Folder["etc/ld.so.conf.d"]);

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(Path.GetDirectoryName(library) + "\n", _box.Folder.Read("etc/ld.so.conf.d/clusterpanel.conf"));
    }

    [Fact]
    public async Task Install_LibraryIsNowhere_SaysWhatIsMissingAndWhatToDo()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc, "echo 'error while loading shared libraries: libseccomp.so.2' >&2; exit 127\n");

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal(
            (
                1,
                "the package's containerd does not run on this host (error while loading shared libraries: libseccomp.so.2): "
                    + "install the library that it lacks, often libseccomp2 (libseccomp on RHEL), or a containerd of your own, "
                    + "or take a package with static builds of containerd and runc\n"
            ),
            (result.ExitCode, result.Error)
        );
    }

    [Fact]
    public async Task Install_RuncWithThatVersion_IsNotMistakenForContainerd()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc, version: "v1.7.28");
        _box.Folder.Program("runc", "echo 'runc version 1.3.0'\n");

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
    }

    [Fact]
    public async Task Install_ContainerdWithoutCgroupV2_IsRefusedWithWhatToDo()
    {
        await MakeBundleAsync();
        _box.Containerd(Runc, version: "v1.3.9");

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime");

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("systemd.unified_cgroup_hierarchy=0", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Samples.OldVersion, "v2.0.4", "containerd 1.3 or later, but before 2.0")]
    [InlineData(Samples.NewVersion, "v1.4.13", "containerd 1.6 or later")]
    public async Task Install_ContainerdThatThisKubeletCannotUse_IsRefusedWithWhatToDo(string kubernetes, string version, string usable)
    {
        await MakeBundleAsync();
        _box.Containerd(Runc, version: version);

        var result = await _box.RunPlannedAsync("container-runtime", "h1", "install-runtime", version: kubernetes);

        Assert.Equal(
            (1, $"kubelet {kubernetes} cannot use the package's containerd {version}: take a package with {usable}\n"),
            (result.ExitCode, result.Error)
        );
    }

    [Theory]
    [InlineData(1, "foreign not restarted since its settings changed")]
    [InlineData(-1, "right")]
    public async Task Check_SettingsOfAnExistingContainerd_CountOnlyFromItsNextStartOn(int minutesAfterStart, string state)
    {
        _box.Containerd("SystemdCgroup = true\n");
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();
        var settings = _box.Folder.Write("etc/containerd/config.toml", "SystemdCgroup = true\n");
        File.SetLastWriteTimeUtc(settings, File.GetLastWriteTimeUtc(settings).AddMinutes(minutesAfterStart));

        Assert.Equal(state + "\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);

        _box.Folder.Write("etc/kubernetes/kubelet.conf", "a node works with them");
        Assert.Equal("right\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);
    }

    [Theory]
    [InlineData("version = 2\n", "SystemdCgroup = true\n", "right")]
    [InlineData("default_runtime_name = \"nvidia\"\n" + Nvidia + "SystemdCgroup = true\n", "", "right")]
    [InlineData("default_runtime_name = 'nvidia'\n" + Options + "SystemdCgroup = true\n", "", "foreign with another cgroup driver")]
    [InlineData("default_runtime_name = 'runc'\n" + Nvidia + "SystemdCgroup = true\n", "", "foreign with another cgroup driver")]
    [InlineData("version = 2\n", "", "foreign with another cgroup driver")]
    [InlineData("SystemdCgroup = false\n", "SystemdCgroup = true\n", "foreign with another cgroup driver")]
    [InlineData("disabled_plugins = [\"cri\"]\n", "", "foreign without CRI")]
    [InlineData("version = 2\n", "SystemdCgroup = true\nbin_dir = \"/usr/lib/cni\"\n", "foreign with another bin_dir")]
    [InlineData("SystemdCgroup = true\n  bin_dir = \"/usr/lib/cni\"\n", "", "foreign with another bin_dir")]
    [InlineData("SystemdCgroup = true\n  bin_dir = \"/opt/cni/bin\"\n", "", "right")]
    [InlineData("SystemdCgroup = true\n  bin_dir = ''\n  bin_dirs = ['/opt/cni/bin']\n", "", "right")]
    [InlineData("SystemdCgroup = true\n[plugins.'io.containerd.image-verifier.v1.bindir']\nbin_dir = '/opt/verifiers'\n", "", "right")]
    public async Task Check_ExistingContainerd_IsJudgedByTheFileIfItDoesNotReportTheValue(string dump, string file, string state)
    {
        _box.Containerd(_box.Localize(dump));
        _box.Folder.Write("etc/containerd/config.toml", _box.Localize(dump + file));
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();

        Assert.Equal(state + "\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);
    }

    [Theory]
    [InlineData(Samples.OldVersion, "v1.7.28", "right")]
    [InlineData(Samples.OldVersion, "v2.0.1", "foreign in a version that this kubelet cannot use: 2.0.1")]
    [InlineData(Samples.NewVersion, "v2.0.1", "right")]
    [InlineData(Samples.NewVersion, "1.4.13~ds1", "foreign in a version that this kubelet cannot use: 1.4.13~ds1")]
    public async Task Check_ExistingContainerd_MustSpeakTheLanguageOfThisKubelet(string kubernetes, string version, string state)
    {
        _box.Containerd("SystemdCgroup = true\n", version: version);
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();

        Assert.Equal(state + "\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime", version: kubernetes)).Output);
    }

    // An upgrade installs the package's instead.
    [Fact]
    public async Task Check_PanelsContainerdIsTooOldForTheNewKubelet_IsUnsuitable()
    {
        _box.Containerd("SystemdCgroup = true\n", version: "v1.4.13");
        _box.Folder.Write("var/lib/clusterpanel/installed/containerd", "");
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();

        Assert.Equal(
            "ours in a version that this kubelet cannot use: 1.4.13\n",
            (await _box.RunPlannedAsync("container-runtime", "h1", "runtime", version: Samples.NewVersion)).Output
        );
    }

    [Theory]
    [InlineData("Enforcing", "foreign with enable_selinux")]
    [InlineData("Permissive", "right")]
    public async Task Check_ContainersAreConfinedBySELinux_IsUnsuitableWhileItEnforces(string mode, string state)
    {
        _box.Containerd("SystemdCgroup = true\nenable_selinux = true\n");
        _box.Folder.Program("getenforce", $"echo {mode}\n");
        Directory.CreateDirectory(_box.Folder["etc/cni/net.d"]);
        using var socket = Listen();

        Assert.Equal(state + "\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);
    }

    [Fact]
    public async Task Check_CniFolderWasDeleted_IsBrokenUntilItRestarts()
    {
        _box.Containerd("SystemdCgroup = true\n");
        using var socket = Listen();

        var before = await _box.RunPlannedAsync("container-runtime", "h1", "runtime");
        await _box.RunPlannedAsync("container-runtime", "h1", "restart-runtime");

        Assert.Equal("without CNI: its configuration directory was deleted while it ran\n", before.Output);
        Assert.Equal("right\n", (await _box.RunPlannedAsync("container-runtime", "h1", "runtime")).Output);
    }

    private System.Net.Sockets.Socket Listen()
    {
        Directory.CreateDirectory(_box.Folder["run/containerd"]);
        var socket = new System.Net.Sockets.Socket(
            System.Net.Sockets.AddressFamily.Unix,
            System.Net.Sockets.SocketType.Stream,
            System.Net.Sockets.ProtocolType.Unspecified
        );
        socket.Bind(new System.Net.Sockets.UnixDomainSocketEndPoint(_box.Folder["run/containerd/containerd.sock"]));
        return socket;
    }

    private async Task MakeBundleAsync(string runc = "runtime")
    {
        _box.Folder.Write("bundle/etc/cni/net.d/10-containerd-net.conflist", "10.88.0.0/16");
        _box.Folder.Write("bundle/etc/systemd/system/containerd.service", "unit");
        _box.Folder.Write("bundle/opt/cni/bin/bridge", "plugin");
        _box.Folder.Write("bundle/usr/local/bin/ctr", "client");
        _box.Folder.Write("bundle/usr/local/sbin/runc", runc);
        Directory.CreateDirectory(_box.Folder[Kube + "containerd"]);
        Assert.Equal(
            0,
            (
                await Tool.RunAsync(
                    "tar",
                    "-czf",
                    _box.Folder[Kube + "containerd/cri-containerd-cni-linux.tar.gz"],
                    "-C",
                    _box.Folder["bundle"],
                    "etc",
                    "opt",
                    "usr"
                )
            ).ExitCode
        );
    }
}
