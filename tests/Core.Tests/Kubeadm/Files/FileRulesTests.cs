using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class FileRulesTests
{
    [Theory]
    [InlineData("/etc/kubernetes/pki/oidc-ca.crt", true)]
    [InlineData("/etc/kubernetes/admission.d/a.conf", true)]
    [InlineData("/etc/audit-policy.yaml", true)]
    [InlineData("/srv/keys", true)]
    [InlineData("keys.yaml", false)]
    [InlineData("/srv/a b", false)]
    [InlineData("/srv/a\n", false)]
    [InlineData("/srv/../etc/hosts", false)]
    [InlineData("/etc/hosts", false)]
    [InlineData("/etc/sysctl.d/own.conf", false)]
    [InlineData("/usr/bin/kubelet", false)]
    [InlineData("/var/lib", false)]
    [InlineData("/etc/kubernetes/admin.conf", false)]
    [InlineData("/etc/kubernetes/pki/etcd/ca.key", false)]
    [InlineData("/etc/kubernetes/manifests/own.yaml", false)]
    [InlineData(EncryptionSettings.Encrypting, false)]
    public void Check_Path_IsAllowedUnlessOthersOwnIt(string path, bool allowed) =>
        Assert.Equal(allowed ? "" : "files", Fields(FileSamples.With("", FileSamples.Given(path))));

    [Fact]
    public void Check_CollidingLargeOrManyFiles_AreRefused()
    {
        Assert.Equal("files", Fields(FileSamples.With("", FileSamples.Given("/srv/a"), FileSamples.Given("/srv/a/b"))));
        Assert.Equal("files", Fields(FileSamples.With("", FileSamples.Given("/srv/a", new string('a', (256 * 1024) + 1)))));
        Assert.Equal("files", Fields(FileSamples.With("", [.. Enumerable.Range(0, 21).Select(i => FileSamples.Given($"/srv/{i}"))])));
    }

    [Theory]
    [InlineData(null, 1, "")]
    [InlineData(null, 0, "auditLog")]
    [InlineData("{", 1, "auditLog")]
    [InlineData("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Request}]}", 1, "")]
    [InlineData("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: All}]}", 1, "auditLog")]
    public void Check_AuditLog_NeedsAPolicyAndLimits(string? policy, int backups, string fields) =>
        Assert.Equal(
            fields,
            Fields(
                Samples.Spec() with
                {
                    AuditLog = new() { Policy = policy, MaxBackups = backups },
                }
            )
        );

    [Fact]
    public void CheckNewValues_OwnAuditFlag_WinsAndRefusesOnlyANewValue()
    {
        var spec = FileSamples.With("apiServer: {extraArgs: {audit-log-maxage: '7'}}") with { AuditLog = new() };

        Assert.Single(AuditSettings.CheckNewValues(null, spec));
        Assert.Empty(AuditSettings.CheckNewValues(new() { MaxBackups = 1 }, spec));
        Assert.DoesNotContain("\"30\"", EffectiveConfiguration.Of(spec), StringComparison.Ordinal);
    }

    [Fact]
    public void Check_OwnEncryption_ExcludesThePanelsAndNeedsAValidFile()
    {
        var own = FileSamples.With("apiServer: {extraArgs: {encryption-provider-config: /srv/a}}");
        var whole = new KubeadmPatch("kube-apiserver", "spec: {containers: [{name: kube-apiserver, command: [kube-apiserver]}]}");

        Assert.Equal("encryptsSecrets", Fields(own with { EncryptsSecrets = true }));
        Assert.Single(EncryptionSettings.Check(Samples.Spec() with { EncryptsSecrets = true, Patches = [whole] }));
        Assert.Equal("files", Fields(own with { Files = [FileSamples.Given("/srv/a")] }));
    }

    private static string Fields(ClusterSpec spec) => string.Join(' ', SettingsRules.Check(spec).Select(e => e.Field));
}
