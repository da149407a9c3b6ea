using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Backups;

/// <summary>Backups outlive the panel that wrote them. Never change format-1.json: a new format gets a file and a test of its own.</summary>
public sealed class EarlierBackupsTests
{
    // With stock tools, so that the file stays as it is when the panel's writer changes.
    private const string PackFormat1 = """
        cd "$1"; cp "$2" backup.json; export GNUPGHOME=$PWD; trap 'gpgconf --kill all' EXIT
        mkdir -p secrets master/etc/kubernetes/pki
        set -- master/etc/kubernetes/pki/ca.key secrets/0a secrets/0b secrets/encryption-key etcd.db
        for file; do printf %s "${file##*/}" > "$file"; done
        tar --format=pax -czf - backup.json "$@" | gpg --batch --pinentry-mode loopback --passphrase-file key --rfc4880 \
          --symmetric --cipher-algo AES256 --s2k-digest-algo SHA256 --s2k-count 65536 -z 0 --output backup.gpg
        """;

    private static readonly Guid HostId = new("00000000-0000-0000-0000-000000000004");

    private static readonly ClusterSpec Spec = new()
    {
        Name = "shop",
        PackageId = new("00000000-0000-0000-0000-000000000003"),
        Version = new(1, 34, 3),
        Members =
        [
            new(HostId, "first", "m1", "10.0.0.11", NodeRole.ControlPlane),
            new(new("00000000-0000-0000-0000-000000000005"), "second", "w1", "10.0.0.12", NodeRole.Worker, LoadBalancerKind.Ipvs)
            {
                Labels = "zone=a",
            },
        ],
        ApiServerPort = 8443,
        CniManifest = "conf/net/cni.yaml",
        AddOns = [new("metrics", ["example.org/metrics:1"])],
        PodSubnet = "10.128.0.0/16",
        ServiceSubnet = "10.129.0.0/16",
        DnsDomain = "shop.local",
        ApiServerName = "api.shop.local",
        VirtualIp = "10.130.0.2",
        ExtraSans = ["api.example.org"],
        PodInterface = "eth1",
        PodMtu = 1400,
        KubeProxyMode = KubeProxyMode.Nftables,
        CertificateYears = 5,
        EtcdQuotaGiB = 4,
        KubeadmConfiguration = "kind: KubeletConfiguration\nmaxPods: 200\n",
        Patches = [new("etcd", "spec: {priority: 1}") { Type = PatchType.Merge, Nodes = ["m1"] }],
        WithoutCoreDns = true,
        Files = [new("/etc/kubernetes/oidc.crt", new("0a"))],
        AuditLog = new() { MaxAgeDays = 7 },
        EncryptsSecrets = true,
        EncryptionKey = new("encryption-key"),
        Registries =
        [
            new("example.org")
            {
                Mirrors = ["https://mirror.example.org"],
                User = "pull",
                Password = new("0b"),
            },
        ],
    };

    private static readonly BackupManifest Manifest = new(
        new("00000000-0000-0000-0000-000000000001"),
        new("00000000-0000-0000-0000-000000000002"),
        new(2026, 12, 29, 2, 0, 0, TimeSpan.Zero),
        Spec,
        [new(HostId, "first", "192.0.2.11", 2222, "ops", new("ssh-ed25519", "SHA256:first"))]
    )
    {
        Format = 1,
        EncryptionFile = "/etc/kubernetes/encryption.yaml",
    };

    [Fact]
    public async Task Read_Format1_HasSettingsSecretsKeysAndSnapshot()
    {
        Tool.Require("gpg");
        using var folder = new TempFolder();
        folder.Write("key", SampleBackup.Key);
        var packed = await Tool.RunAsync("bash", "-eo", "pipefail", "-c", PackFormat1, "-", folder.Path, Beside("format-1.json"));
        Assert.True(packed.ExitCode == 0, packed.Error);
        await using var file = File.OpenRead(folder["backup.gpg"]);
        using var snapshot = new MemoryStream();

        var archive = await BackupCipher.DecryptAsync(file, SampleBackup.Key, "old", tar =>
            BackupArchive.ReadAsync(tar, "old", (content, _) => content.CopyToAsync(snapshot, TestContext.Current.CancellationToken))
        );

        Assert.Equal(JsonSerializer.Serialize(Manifest), JsonSerializer.Serialize(archive.Manifest));
        Assert.Equal(
            ["0a", "0b", "encryption-key"],
            archive.WithSecrets(archive.Manifest.Spec).Secrets().Select(s => Encoding.UTF8.GetString(s.Content!))
        );
        Assert.Equal("ca.key", archive.OnMaster("/etc/kubernetes/pki/ca.key"));
        Assert.Equal("etcd.db"u8.ToArray(), snapshot.ToArray());
    }

    private static string Beside(string name, [CallerFilePath] string here = "") => Path.Combine(Path.GetDirectoryName(here)!, name);
}
