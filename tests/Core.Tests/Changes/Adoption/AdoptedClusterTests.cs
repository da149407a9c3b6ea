using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Backups;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class AdoptedClusterTests
{
    private readonly ClusterChangeBench _bench = new();
    private string _firstMaster = "";

    public AdoptedClusterTests()
    {
        _bench.Cluster.Spec = Samples.Spec() with { Adopted = new("kubeadm", "10.0.0.200:8443"), PackageId = Guid.Empty, CniManifest = "" };
        _bench.Backups.RecoveryKey = SampleBackup.Key;
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Script == NodeSince.Script(_bench.Cluster.Spec)
                        ? (host.Name == "h1" ? _firstMaster : "") + "kubelet v1.20.15\nage 604800\n"
                        : _bench.Etcd
                )
            );
    }

    [Fact]
    public async Task Plan_ChangeThatNeedsThePanelsLayout_IsRefusedBeforeAnyHostIsRead()
    {
        var refusal = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(new FreeEtcdSpace(Samples.ClusterId)));

        Assert.Equal("Clusters.ClusterAdopted", refusal.Reason.Code);
        Assert.Empty(_bench.Sessions.Ran);
    }

    [Fact]
    public async Task Renew_ThreeMasters_InstallsNoLoadBalancerAndRecordsNoHost()
    {
        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], []));

        Assert.Equal(
            "renew-certificates pass-on-admin-kubeconfig kubelet-certificate await-ready-pods verify-node verify-cluster",
            Steps(plan)
        );
        Assert.DoesNotContain(plan.Stages.SelectMany(s => s.Hosts).SelectMany(h => h.Commands), c =>
            c.Script.Contains("clusterpanel/before", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Restore_KubeletsHaveAnotherPatch_KeepsAllNodesAndKubeadmsConfigMaps() =>
        Assert.Equal(
            "save-backup verify-backup prepare-restored-data stop-for-restore start-restored admit-admin-group unbind-revoked "
                + "bind-kubeconfigs publish-ca restart-kubelet renew-pod-addresses reconcile-restored verify-node",
            Steps(await _bench.PlanAsync(await RestoreAsync()))
        );

    [Theory]
    [InlineData("age 60\n")]
    [InlineData("api-server v1.20.15\n")]
    public async Task Restore_MasterHasChangedSince_IsRefused(string change)
    {
        _firstMaster = change;

        var refusal = await Assert.ThrowsAsync<ConflictException>(async () => await _bench.PlanAsync(await RestoreAsync()));

        Assert.Matches("was adopted.*: h1. Choose", refusal.Reason.English);
    }

    [Fact]
    public void Health_WorkerWithoutThePanelsFiles_HasNoDrift()
    {
        const string Answer = "unit containerd.service active enabled\nunit kubelet.service active enabled\n";

        var reading = HostsHealthScript.ParseNode(_bench.Cluster.Spec, _bench.Cluster.Spec.Workers.First(), Answer);

        Assert.Empty(reading.Drift.What);
        Assert.Null(reading.Balancer);
        Assert.DoesNotContain(Core.Steps.AllParts.On(_bench.Cluster.Spec, reading.Drift.Node), part => part is Core.Steps.FirewallPart);
    }

    [Theory]
    [InlineData("", "new")]
    [InlineData("- name: other\n  user:\n    client-certificate-data: other\n", "old")]
    public async Task PassOnAdminKubeconfig_RootsFile_GetsOnlyTheCertificateIfItHasOneUser(string more, string expected)
    {
        using var master = new Sandbox();
        master.Folder.Write("etc/kubernetes/admin.conf", Kubeconfig("https://10.0.0.11:6443", "new"));
        master.Folder.Write("root/.kube/config", Kubeconfig("https://own.example.org", "old") + more);

        await master.RunAsync("set -eu\n" + ShellScript.Text("pass-on-admin-kubeconfig"));

        Assert.Equal(Kubeconfig("https://own.example.org", expected) + more, master.Folder.Read("root/.kube/config"));

        static string Kubeconfig(string server, string client) =>
            $"- cluster:\n    certificate-authority-data: ca\n    server: {server}\n- name: kubernetes-admin\n  user:\n"
            + $"    client-certificate-data: {client}\n    client-key-data: {client}-key\n";
    }

    private static string Steps(Plan plan) => string.Join(' ', plan.Stages.Select(s => s.Step).Distinct());

    private async Task<RestoreCluster> RestoreAsync() =>
        new(Samples.ClusterId, (await _bench.Vault.SaveAsync(SampleBackup.Archive(_bench.Cluster.Spec))).Id);
}
