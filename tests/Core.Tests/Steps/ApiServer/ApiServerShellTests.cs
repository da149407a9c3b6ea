using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Kubeadm;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts for API servers, their names and their clients, with programs of the test.</summary>
public sealed class ApiServerShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("200", 0, "")]
    [InlineData("500", 1, "/readyz returns 500\n")]
    [InlineData("000", 1, "/readyz returns 000\n")]
    public async Task ApiReady_EachResponse_IsJudgedByItsStatus(string code, int exitCode, string said)
    {
        _box.Folder.Write(
            "etc/kubernetes/manifests/kube-apiserver.yaml",
            "    - kube-apiserver\n    - --advertise-address=10.0.0.11\n    - --allow-privileged=true\n"
        );
        _box.Folder.Program("curl", $"echo \"$*\" > {_box.Folder.Path}/curl\nprintf {code}\n[ {code} != 000 ]\n");

        var result = await _box.RunPlannedAsync("kubeadm-init", "h1", "api-ready");

        Assert.Equal((exitCode, said), (result.ExitCode, result.Output));
        Assert.EndsWith("https://10.0.0.11:6443/readyz\n", _box.Folder.Read("curl"));
    }

    [Theory]
    [InlineData("    - --advertise-address=10.0.0.11")]
    [InlineData("    - \"--advertise-address=10.0.0.11\"")]
    public async Task ApiReady_EachFormOfTheManifest_UsesItsAddress(string line)
    {
        _box.Folder.Write("etc/kubernetes/manifests/kube-apiserver.yaml", $"    - kube-apiserver\n{line}\n    - --secure-port=6443\n");
        _box.Folder.Program("curl", $"echo \"$*\" > {_box.Folder.Path}/curl\nprintf 200\n");

        Assert.Equal(0, (await _box.RunPlannedAsync("kubeadm-init", "h1", "api-ready")).ExitCode);

        Assert.EndsWith(" https://10.0.0.11:6443/readyz\n", _box.Folder.Read("curl"));
    }

    [Theory]
    [InlineData("401")]
    [InlineData("403")]
    public async Task ApiReady_AnonymousRequestsAreForbidden_UsesACertificate(string code)
    {
        _box.Folder.Write("etc/kubernetes/manifests/kube-apiserver.yaml", "    - --advertise-address=10.0.0.11\n");
        _box.Folder.Program("curl", $"case \"$*\" in *\"/apiserver-kubelet-client.crt --key \"*) printf 200 ;; *) printf {code} ;; esac\n");

        var result = await _box.RunPlannedAsync("kubeadm-init", "h1", "api-ready");

        Assert.Equal((0, ""), (result.ExitCode, result.Output));
    }

    [Theory]
    [InlineData("200", 0, "")]
    [InlineData("401", 0, "")]
    [InlineData("403", 0, "")]
    [InlineData("500", 1, "/readyz through the VIP returns 500\n")]
    [InlineData("000", 1, "/readyz through the VIP returns 000\n")]
    public async Task VipReady_EachResponse_IsJudgedLikeInTheLoadBalancer(string code, int exitCode, string said)
    {
        _box.Folder.Program("curl", $"printf {code}\n");

        var result = await _box.RunPlannedAsync("load-balancer", "h4", "vip-ready");

        Assert.Equal((exitCode, said), (result.ExitCode, result.Output));
    }

    [Theory]
    [InlineData(0, "2026-11-08 etcd is ready", "right")]
    [InlineData(1, "Error from server (Forbidden): Forbidden (user=kube-apiserver-kubelet-client, verb=get)", "forbidden")]
    [InlineData(1, "Error from server (MethodNotAllowed): Debug endpoints are disabled.", "right")]
    [InlineData(1, "Error response from daemon: configured logging driver does not support reading", "right")]
    [InlineData(1, "Error from server (NotFound): pods etcd-h2 not found", "Error from server (NotFound): pods etcd-h2 not found")]
    public async Task Logs_EachResponseOfKubectl_IsJudged(int exitCode, string printed, string said)
    {
        _box.Folder.Program("kubectl", $"echo '{printed}' >&2\nexit {exitCode}\n");

        var result = await _box.RunPlannedAsync("verify-node", "h2", "logs");

        Assert.Equal((0, said + "\n"), (result.ExitCode, result.Output));
    }

    // Clusters of earlier kubeadm versions have an organization and no binding. This must not look like drift.
    [Theory]
    [InlineData("system:masters", "", 0, false)]
    [InlineData("kubeadm:cluster-admins", "", 0, false)]
    [InlineData(null, "system:masters kube-apiserver-kubelet-client system:kube-proxy", 0, false)]
    [InlineData(null, "", 1, false)]
    [InlineData(null, "system:masters system:kube-proxy", 0, true)]
    public async Task KubeletAccess_CertificateAndBindings_DecideWhetherItIsMissing(
        string? organization,
        string bound,
        int exitCode,
        bool isMissing
    )
    {
        using var authority = CertificateAuthority.Open(FileArchive.Read(TestPki.Everything.RawOutput).Pair("pki/ca"));
        var client = new CertificateProfile("kube-apiserver-kubelet-client", organization, CertificateUsage.Client, []);
        _box.Folder.Write(
            "etc/kubernetes/pki/apiserver-kubelet-client.crt",
            authority.Issue(client, Samples.Now, 1, Samples.Keys).Certificate
        );
        _box.Folder.Program("kubectl", $"echo '{bound}'\nexit {exitCode}\n");

        var result = await _box.RunAsync(KubeletAccess.IsMissing);

        Assert.Equal(isMissing, result.ExitCode == 0);
    }

    [Fact]
    public async Task ApiReady_NoApiServer_SaysSo()
    {
        var result = await _box.RunPlannedAsync("kubeadm-init", "h1", "api-ready");

        Assert.Equal((1, "this host has no API server\n"), (result.ExitCode, result.Output));
    }

    [Theory]
    [InlineData("0 0 10.0.0.12:40000 10.0.0.12:6443\n", 0, "")]
    [InlineData("0 0 10.0.0.12:40000 10.0.0.11:6443\n0 0 [::ffff:10.0.0.12]:40002 [::ffff:10.0.0.11]:6443\n", 1, "still connected:")]
    [InlineData("0 0 10.0.0.12:6443 10.0.0.11:40000\n0 0 10.0.0.12:40000 10.0.0.111:6443\n", 0, "")]
    public async Task Connections_OfAMaster_ListsThoseToOtherApiServers(string sockets, int exitCode, string said)
    {
        _box.Folder.Write("sockets", "Recv-Q Send-Q Local Address:Port Peer Address:Port\n" + sockets);
        _box.Folder.Program("ss", $"cat {_box.Folder.Path}/sockets\n");

        var result = await _box.RunPlannedAsync("verify-node", "h2", "connections");

        Assert.Equal(exitCode, result.ExitCode);
        Assert.StartsWith(said, result.Output);
    }

    [Theory]
    [InlineData("10.0.0.11 apiserver.cluster.local\n", "the hosts files of 1 pods name another master\n")]
    [InlineData("10.0.0.12 apiserver.cluster.local\n", "")]
    public async Task Connections_PodsHostsFile_MustNotNameAnotherMaster(string line, string says)
    {
        _box.Folder.Write("var/lib/kubelet/pods/one/etc-hosts", line);
        _box.Folder.Program("ss", "exit 0\n");

        var result = await _box.RunPlannedAsync("own-api-server", "h2", "connections");

        Assert.Equal((says.Length == 0 ? 0 : 1, says), (result.ExitCode, result.Output));
    }

    [Fact]
    public async Task PointHere_ClientsUseAnotherMaster_GetTheNewAddressAndLoseTheirConnections()
    {
        _box.Folder.Write(
            "var/lib/kubelet/pods/one/etc-hosts",
            "# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n10.0.0.11 apiserver.cluster.local\n10.0.0.12 h2\n"
        );
        _box.Folder.Write("var/lib/kubelet/pods/two/etc-hosts", "127.0.0.1\tlocalhost\n100.64.0.9\tweb-0\n");
        _box.Folder.Write("etc/hosts", "127.0.0.1 localhost\n");
        _box.Folder.Program("sleep", "exit 0\n");
        _box.Folder.Program("ss", $"echo \"$*\" >> {_box.Folder["closed"]}\n");
        using var held = File.OpenRead(_box.Folder["var/lib/kubelet/pods/one/etc-hosts"]);

        Assert.Equal(0, (await _box.RunPlannedAsync("own-api-server", "h2", "point-here")).ExitCode);

        using var reader = new StreamReader(held);
        Assert.Equal(
            "# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n10.0.0.12 apiserver.cluster.local\n10.0.0.12 h2\n",
            await reader.ReadToEndAsync(TestContext.Current.CancellationToken)
        );
        Assert.Equal("127.0.0.1\tlocalhost\n100.64.0.9\tweb-0\n", _box.Folder.Read("var/lib/kubelet/pods/two/etc-hosts"));
        Assert.Equal("-K -tn state established ( dst 10.0.0.11:6443 or dst 10.0.0.13:6443 )\n", _box.Folder.Read("closed"));
    }

    [Theory]
    [InlineData(60, false, "close\n2\n")]
    [InlineData(2, false, "4\nclose\n2\n")]
    [InlineData(-3600, false, "6\nclose\n2\n")]
    [InlineData(60, true, "6\nclose\n2\n")]
    public async Task PointHere_SecondsAfterTheJoin_ClosesOnlyWhenProgramsHaveForgottenTheOldAddress(int age, bool hasLatePod, string order)
    {
        const string Line = "10.0.0.11 apiserver.cluster.local\n";
        _box.Folder.Write("var/lib/kubelet/pods/one/etc-hosts", Line);
        Assert.Equal(0, (await _box.RunPlannedAsync("join-control-plane", "h2", "final-line")).ExitCode);
        _box.Folder.Write("var/lib/kubelet/pods/two/etc-hosts", hasLatePod ? Line : "");
        File.SetLastWriteTimeUtc(_box.Folder["etc/hosts"], DateTime.UnixEpoch.AddSeconds(100_000 - age));
        _box.Folder.Program("date", "echo 100000\n");
        _box.Folder.Program("sleep", $"echo \"$1\" >> {_box.Folder["order"]}\n");
        _box.Folder.Program("ss", $"echo close >> {_box.Folder["order"]}\n");

        Assert.Equal(0, (await _box.RunPlannedAsync("own-api-server", "h2", "point-here")).ExitCode);

        Assert.Equal(order, _box.Folder.Read("order"));
    }

    [Fact]
    public async Task Sans_OfTheConfigMap_AreOnePerLine()
    {
        _box.Folder.Program(
            "kubectl",
            """
            cat <<'YAML'
            apiServer:
              certSANs:
              - apiserver.cluster.local
              - "10.0.0.11"
              - '*.example.org'
              timeoutForControlPlane: 4m0s
            networking:
              - no
            YAML
            """
        );

        Assert.Equal(
            "apiserver.cluster.local\n10.0.0.11\n*.example.org\n",
            (await _box.RunPlannedAsync("join-control-plane", "h2", "sans")).Output
        );
    }

    [Theory]
    [InlineData(
        "apiServer:\n  certSANs:\n  - 10.0.0.11\n  - \"old.example.org\"\n  - other.example.org\n  extraArgs:\n    a: \"b\\\\c\"\n"
            + "  timeoutForControlPlane: 4m0s\netcd:\n  local: {}\n",
        "10.0.0.11",
        "other.example.org"
    )]
    [InlineData("apiServer:\n  timeoutForControlPlane: 4m0s\n  certSANs:\n  - old.example.org\n", null, null)]
    [InlineData("apiServer:\n  timeoutForControlPlane: 4m0s\netcd:\n  local: {}\n", null, null)]
    [InlineData("apiServer: {}\nkind: ClusterConfiguration\n", null, null)]
    public async Task WriteNames_ConfigMapInAnyForm_HasTheRequestedNamesAndKeepsTheRest(string configuration, string? first, string? second)
    {
        _box.Folder.Write("configuration", configuration);
        _box.Folder.Program(
            "kubectl",
            $$"""
            case "$*" in
              *patch*) while [ $# -gt 0 ]; do [ "$1" != -p ] || printf '%s' "$2" > {{_box.Folder.Path}}/patch; shift; done ;;
              *resourceVersion*) printf 4711 ;;
              *) cat {{_box.Folder.Path}}/configuration ;;
            esac
            """
        );

        var result = await _box.RunPlannedAsync("api-server-names", "h1", "write-names");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        using var patch = System.Text.Json.JsonDocument.Parse(_box.Folder.Read("patch"));
        Assert.Equal("4711", patch.RootElement.GetProperty("metadata").GetProperty("resourceVersion").GetString());
        var written = patch.RootElement.GetProperty("data").GetProperty("ClusterConfiguration").GetString()!;
        string[] wanted = [.. MasterCertificates.Sans(Samples.Spec() with { ExtraSans = ["k8s.example.org", "2001:db8::5"] })];
        string[] kept = [.. new[] { first, second }.OfType<string>()];
        Assert.Equal([.. kept, .. wanted.Except(kept)], Yaml.List(Yaml.Read(written), "apiServer.certSANs"));

        // The second time there is nothing to do, and nothing else has changed.
        _box.Folder.Write("configuration", written);
        Assert.Equal("right\n", (await _box.RunPlannedAsync("api-server-names", "h1", "names")).Output);
        string[] Others(string text) =>
            [
                .. text.Split('\n')
                    .Where(l =>
                        l.Length > 0
                        && !l.StartsWith("  - ", StringComparison.Ordinal)
                        && l is not ("  certSANs:" or "apiServer: {}" or "apiServer:")
                    ),
            ];
        Assert.Equal(Others(configuration), Others(written));
    }

    [Fact]
    public async Task Names_OneIsMissing_SaysWhich()
    {
        _box.Folder.Program("kubectl", "printf 'apiServer:\\n  certSANs:\\n  - apiserver.cluster.local\\n  - old.example.org\\n'\n");

        Assert.Equal("127.0.0.1 is missing\n", (await _box.RunPlannedAsync("api-server-names", "h1", "names")).Output);
    }
}
