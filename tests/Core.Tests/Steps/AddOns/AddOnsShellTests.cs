using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Whether kubeadm must run again on an upgraded master, because the last one was removed before its turn.</summary>
public sealed class AddOnsShellTests
{
    [Theory]
    [InlineData("v1.19.9", "v1.20.2", "proxy: {}", "kube-proxy still has proxy:v1.19.9")]
    [InlineData("v1.19.9", "v1.19.9", "proxy: {}", "right")]
    [InlineData("v1.20.2", "v1.20.2", "proxy: {}", "right")]
    [InlineData("v1.19.9", "v1.20.2", "proxy:\n  disabled: true", "right")]
    public async Task State_KubeProxyIsOld_NeedsKubeadmOnlyAfterTheLastMaster(string proxy, string last, string settings, string state)
    {
        using var box = new Sandbox();
        box.Folder.Write("var/lib/clusterpanel/kubeadm/upgraded", "v1.20.2\n");
        foreach (var component in (string[])["apiserver", "controller-manager", "scheduler"])
        {
            box.Folder.Write($"etc/kubernetes/manifests/kube-{component}.yaml", $"    image: {component}:v1.20.2\n");
        }

        box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *daemonset*) printf proxy:{proxy} ;;
              *pods*) printf 'api:%s\n' v1.20.2 {last} ;;
              *kubeadm-config*) echo '{settings}' ;;
            esac
            """
        );

        Assert.Equal(state + "\n", (await box.RunPlannedAsync("upgrade-control-plane", "h1", "state")).Output);
    }
}
