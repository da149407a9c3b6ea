using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster whose control plane reads files that its owner has placed, and whose people have kubeconfigs.</summary>
[Slow]
public sealed class OwnFilesRestoreTests
{
    private const string Plain = "only-for-the-api";

    private const string Configuration = """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            encryption-provider-config: /etc/kubernetes/pki/encryption.yaml
            audit-policy-file: /etc/kubernetes/audit/policy.yaml
            audit-log-path: /var/log/own-audit/audit.log
            admission-control-config-file: /etc/kubernetes/audit/admission.yaml
            enable-admission-plugins: NodeRestriction,EventRateLimit
            oidc-issuer-url: https://127.0.0.1:1
            oidc-client-id: kubernetes
            oidc-ca-file: /oidc/ca.pem
          extraVolumes:
            - {name: policy, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, pathType: Directory, readOnly: true}
            - {name: log, hostPath: /var/log/own-audit, mountPath: /var/log/own-audit, pathType: Directory}
            - {name: oidc, hostPath: /opt/oidc/ca.pem, mountPath: /oidc/ca.pem, pathType: File, readOnly: true}
        """;

    // Only admission.yaml names limits.yaml.
    private const string PlaceFiles = """
        mkdir -p /etc/kubernetes/pki /etc/kubernetes/audit /var/log/own-audit /opt/oidc
        cd /etc/kubernetes
        printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: EncryptionConfiguration' 'resources:' '- resources: [secrets]' \
          "  providers: [{aescbc: {keys: [{name: own, secret: $(head -c 32 /dev/urandom | base64)}]}}]" > pki/encryption.yaml
        printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules: [{level: Metadata, namespaces: [default]}]' > audit/policy.yaml
        printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: AdmissionConfiguration' \
          'plugins: [{name: EventRateLimit, path: limits.yaml}]' > audit/admission.yaml
        printf '%s\n' 'apiVersion: eventratelimit.admission.k8s.io/v1alpha1' 'kind: Configuration' \
          'limits: [{type: Server, qps: 500, burst: 1000}]' > audit/limits.yaml
        cat > /opt/oidc/ca.pem
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = BackedUpCluster.Limit;

    [Fact]
    public async Task Restore_InPlaceAndAfterTheLossOfMasterAndPanel_HasTheFilesAndNoRevokedKubeconfig()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var (package, lab) = (await RealPackage.OfAsync("1.34"), scenario.Lab);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await lab.RunAsync("h1", PlaceFiles, CertificateAuthority.Create("oidc", DateTimeOffset.UtcNow, 1, new RsaKeys()).Certificate);
        var request = await scenario.RequestAsync([.. hosts.Take(2)], 1, package);
        request.Settings = request.Settings with { KubeadmConfiguration = Configuration };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var cluster = (await scenario.Backend.Clusters.FindAsync(id, None))!;
        await lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a={Plain}");
        var (revoked, viewer) = (await IssueAsync(KubernetesRole.ClusterAdmin), await IssueAsync(KubernetesRole.View));
        var key = await scenario.Backend.Backups.CreateRecoveryKeyAsync(None);
        var backup = await new BackedUpCluster(scenario, id, hosts, "h2").BackUpAsync();
        var later = await IssueAsync(KubernetesRole.Edit);

        Assert.Equal(("200", "200", "403"), (await AskAsync(revoked), await AskAsync(viewer), await AskAsync(viewer, "secrets")));
        await lab.RunAsync("h1", $"grep -q '{viewer.Issued.Subject}' /var/log/own-audit/audit.log");
        await scenario.Backend.Kubeconfigs.RevokeAsync(cluster, revoked.Issued.Id, None);
        Assert.Equal("403", await AskAsync(revoked));

        // As if the master had joined again: it is cleaned and built from the backup, while the worker stays.
        await lab.RunAsync("h1", "touch /var/lib/clusterpanel/kubeadm/joined; echo later > /etc/kubernetes/pki/notes.txt");
        var plan = (await scenario.Backend.Changes.PreviewAsync(new RestoreCluster(id, backup.Id), None)).Plan;
        Assert.Equal("h1", Assert.Single(plan.Stages.Single(s => s.Effect == StageEffect.CleansHost).Hosts).Member.HostName);
        await scenario.DoAsync(new RestoreCluster(id, backup.Id), Limit);
        await ReadsTheSecretAsync("h1");
        await lab.RunAsync("h1", "grep -qx later /etc/kubernetes/pki/notes.txt && test -s /var/lib/etcd-before-restore-*/member/snap/db");
        Assert.Equal(("403", "200", "200"), (await AskAsync(revoked), await AskAsync(viewer), await AskAsync(later, "secrets")));

        await lab.RunAsync("h1", "mv /opt/oidc/ca.pem /opt/oidc/gone");
        var failed = await scenario.EndsAsync(await scenario.StartAsync(new BackUpCluster(id)), DeploymentStatus.Failed, Limit);
        Assert.Contains("/opt/oidc/ca.pem", failed.Reason!.English, StringComparison.Ordinal);

        var file = await File.ReadAllBytesAsync(Path.Combine(scenario.DataDirectory, "backups", backup.FileName), None);
        await lab.DoAsync("kill", "h1");
        await scenario.ReplacePanelAsync();
        var credential = await scenario.RootPasswordAsync();
        await scenario.Backend.Packages.RegisterAsync(package, None);
        await scenario.Backend.Import.UploadAsync(new MemoryStream(file), key, credential.Id, None);
        var empty = await scenario.AddHostAsync("h3", credential);
        var restore = new RestoreCluster(id, backup.Id) { MasterHostIds = [empty.Id], Accepted = ["take-over"] };
        await RealRestoreTests.UntilItCanBePlannedAsync(scenario, restore);
        await scenario.DoAsync(restore, Limit);

        await ReadsTheSecretAsync("h3");
        Assert.Equal(("403", "403"), (await AskAsync(revoked, master: 2), await AskAsync(viewer, master: 2)));
        await OwnersEdits.AreNoneAsync(scenario, id);

        Task<(PersonalKubeconfig Issued, string Text)> IssueAsync(KubernetesRole role) =>
            scenario.Backend.Kubeconfigs.IssueAsync(cluster, new(role, 1), None);

        async Task<string> AskAsync((PersonalKubeconfig, string Text) kubeconfig, string kind = "configmaps", int master = 0)
        {
            var ask = $"kubectl --kubeconfig /dev/stdin --server https://{hosts[master].Address}:6443 get {kind}";
            var answer = await lab.RunAsync("h2", $"{ask} 2>&1 && echo allowed || :", kubeconfig.Text);
            return answer.Contains("(Forbidden)", StringComparison.Ordinal) ? "403"
                : answer.Trim().EndsWith("allowed", StringComparison.Ordinal) ? "200"
                : answer;
        }

        async Task ReadsTheSecretAsync(string master)
        {
            Assert.Equal(Plain, await lab.RunAsync(master, $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.a}}' | base64 -d"));
            await lab.RunAsync(master, $"{LabHosts.Etcdctl} get /registry/secrets/default/kept | grep -aq k8s:enc:aescbc:v1:own");
        }
    }
}
