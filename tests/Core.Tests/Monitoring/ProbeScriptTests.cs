using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class ProbeScriptTests
{
    [Theory]
    [InlineData(@"ok\napi 200", "200", ApiServerState.Ready, false, true)]
    [InlineData(@"ok\napi 200", "503", ApiServerState.Ready, false, false)]
    [InlineData(@"[+]ping ok\n[-]etcd failed: reason withheld\napi 500", "503", ApiServerState.NotReady, true, false)]
    [InlineData(@"[+]etcd ok\n[-]shutdown failed: reason withheld\napi 500", "200", ApiServerState.NotReady, false, true)]
    [InlineData(@"\napi 000", "000", ApiServerState.Silent, false, null)]
    [InlineData("", "", ApiServerState.Unknown, false, null)]
    public async Task Own_AnonymousRequestsAreRefused_AsksWithACertificate(
        string api,
        string etcd,
        ApiServerState state,
        bool lacks,
        bool? ok
    )
    {
        using var box = new Sandbox();
        box.Folder.Write("etc/kubernetes/pki/apiserver-kubelet-client.crt", "");
        box.Folder.Program("curl", $"case $* in *:2381*) echo etcd {etcd} ;; *--key*) printf '{api}' ;; *) echo api 401 ;; esac\n");
        var master = Samples.Member(1, NodeRole.ControlPlane);

        var probe = ProbeScript.Parse(master, (await box.RunAsync(ProbeScript.Own(Samples.Spec(), master))).Output, Samples.Now);

        Assert.Equal((state, lacks, ok), (probe.Api, probe.LacksEtcd, probe.IsEtcdHealthy));
    }
}
