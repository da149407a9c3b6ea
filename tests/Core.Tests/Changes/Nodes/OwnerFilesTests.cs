using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class OwnerFilesTests
{
    [Fact]
    public async Task Script_MasterWithFilesOfTheOwner_NamesThoseThatCleaningChanges()
    {
        using var box = new Sandbox();
        const string Files = """
            etc/kubernetes/kubelet.conf etc/kubernetes/pki/ca.key etc/kubernetes/manifests/etcd.yaml etc/kubernetes/tmp/kubeadm-backup-1/x
            var/lib/kubelet/pods/1/x var/lib/kubelet/actuated_pods_state var/lib/etcd/member/x var/lib/etcd/default/x
            etc/kubernetes/large etc/kubernetes/pki/large etc/kubernetes/pki/new.key var/lib/etcd/backup.db var/lib/kubelet/config.json
            """;
        Array.ForEach(Files.Split(' ', '\n'), file => box.Folder.Write(file, ""));
        box.Folder.Write("var/lib/clusterpanel/before/files" + box.Folder["var/lib/kubelet/config.json"], "");
        box.Folder.Write(
            "var/lib/clusterpanel/before/trees",
            box.Localize("/etc/kubernetes/large\n/etc/kubernetes/pki/large\n/var/lib/etcd/default\n")
        );

        var result = await box.RunAsync(OwnerFiles.Script(rejoins: false));

        Assert.Equal(
            [
                "deleted /etc/kubernetes/pki/large",
                "deleted /etc/kubernetes/pki/new.key",
                "deleted /var/lib/etcd/backup.db",
                "restored /var/lib/kubelet/config.json",
            ],
            box.Globalize(result.Output).Trim().Split('\n')
        );
    }

    [Fact]
    public async Task PreviewAsync_Reset_NamesTheFilesOfCleanedHostsAndThoseThatDoNotRespond()
    {
        var bench = new ClusterChangeBench();
        var hosts = bench.Cluster.Spec.Members;
        bench.SwitchOff("h4");
        bench.Sessions.Respond = (host, _, _) =>
            Task.FromResult(FakeSessions.Ok(host.Name == "h3" ? "restored /c\n" : $"deleted /a b\ndeleted /{new string('x', 400)}\n"));

        var preview = await bench.PreviewAsync(new ResetCluster(Samples.ClusterId, [Samples.HostId(5)]));

        Assert.Equal(
            [
                OwnerFilesMessages.OwnerFilesDeleted(hosts.Take(2), "/a b, ?"),
                OwnerFilesMessages.OwnerFilesRestored([hosts[2]], "/c"),
                OwnerFilesMessages.OwnerFilesUnknown([hosts[3]]),
            ],
            preview.Warnings
        );
    }
}
