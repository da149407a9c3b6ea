using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class MasterInBackupTests
{
    private const string Server = """
        spec:
          containers:
            - name: kube-apiserver
              command:
                - kube-apiserver
                - --client-ca-file=/etc/kubernetes/pki/ca.crt
                - --admission-control-config-file=/in/admission.yaml
                - --audit-log-path=/log/audit.log
              volumeMounts:
                - {name: pki, mountPath: /etc/kubernetes/pki}
                - {name: own, mountPath: /in}
                - {name: log, mountPath: /log}
          volumes:
            - {name: pki, hostPath: {path: /etc/kubernetes/pki, type: DirectoryOrCreate}}
            - {name: own, hostPath: {path: /srv/own, type: DirectoryOrCreate}}
            - {name: log, hostPath: {path: /var/log/audit, type: Directory}}
        """;

    private static readonly ClusterSpec Spec = Samples.Spec();

    private readonly Dictionary<string, byte[]> _files = SampleBackup.Files();

    public MasterInBackupTests() => Add("/etc/kubernetes/manifests/kube-apiserver.yaml", Server);

    private MasterInBackup Master => new(_files);

    [Fact]
    public void Wanted_FilesThatNameOthers_AreFollowedThroughTheMounts()
    {
        Assert.Equal(["/srv/own/admission.yaml"], Master.Wanted(Spec, Spec.Members[0]));

        Add(
            "/srv/own/admission.yaml",
            "plugins: [{path: limits.yaml}, {configuration: {kubeConfigFile: /in/hook/config}}, {path: /proc/x}]"
        );
        Assert.Equal(["/srv/own/limits.yaml", "/srv/own/hook/config"], Master.Wanted(Spec, Spec.Members[0]));

        Add("/srv/own/limits.yaml", "path: admission.yaml");
        Add("/srv/own/hook/config", "users: [{user: {client-key: ../hook.key, token: not/a/path}}]");
        Assert.Equal(["/srv/own/hook.key"], Master.Wanted(Spec, Spec.Members[0]));
    }

    [Fact]
    public void OwnerFiles_OfAMaster_AreAllButKubeadmsAndTheStaticPods()
    {
        Add("/etc/kubernetes/pki/encryption.yaml", "");
        Add("/etc/kubernetes/pki/../../shadow", "");
        Add("/srv/own/admission.yaml", "");

        Assert.Equal(["/etc/kubernetes/pki/encryption.yaml", "/srv/own/admission.yaml"], Master.OwnerFiles.Select(f => f.Path));
        Assert.Equal(["/var/log/audit"], Master.Folders);
    }

    [Fact]
    public void WhyNotEnough_FileOfAFlagOrTheKeysAreMissing_SaysWhich()
    {
        var manifest = SampleBackup.Archive().Manifest;
        Assert.Contains("/srv/own/admission.yaml", Master.WhyNotEnough(manifest, Spec.Members[0])!.English, StringComparison.Ordinal);

        Add("/srv/own/admission.yaml", "");
        Assert.Null(Master.WhyNotEnough(manifest, Spec.Members[0]));

        manifest = manifest with { EncryptionFile = "/srv/own/keys.yaml" };
        Add("/srv/own/keys.yaml", "no keys");
        Assert.Contains("/srv/own/keys.yaml", Master.WhyNotEnough(manifest, Spec.Members[0])!.English, StringComparison.Ordinal);

        Add("/srv/own/keys.yaml", EncryptionSettings.Text("a2V5", encrypts: true));
        Assert.Null(Master.WhyNotEnough(manifest, Spec.Members[0]));
    }

    [Theory]
    [InlineData("replaces", "new", 1)]
    [InlineData("yields", "own", 0)]
    public async Task Write_HostHasAnotherFile_KeepsIt(string manner, string content, int copies)
    {
        using var box = new Sandbox();
        var path = box.Folder.Write("etc/own/file", "own");
        var head = $"{Convert.ToHexStringLower(SHA256.HashData("new"u8))} {manner} {path}\n";

        var result = await box.RunPlannedAsync("files-of-backup", "h1", "write", head + "new");

        Assert.Equal((0, content), (result.ExitCode, File.ReadAllText(path)));
        Assert.Equal(Enumerable.Repeat("own", copies), Directory.GetFiles(box.Folder["etc/own"], "file.before-*").Select(File.ReadAllText));
    }

    private void Add(string path, string text) => _files[BackupArchive.NameOnMaster(path)] = Encoding.UTF8.GetBytes(text);
}
