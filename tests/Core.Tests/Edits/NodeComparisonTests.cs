using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Tests.Edits.EditedHosts;

namespace ClusterPanel.Core.Tests.Edits;

public sealed class NodeComparisonTests
{
    [Theory]
    [InlineData("--a=1 --b=2", "--b=2 --a=1", "")]
    [InlineData("--a 1 --b_c", "--a=1 --b-c=true", "")]
    [InlineData("--a=2 --new", "--a=1 --old", "--a --old --new")]
    [InlineData("--a=2", "--a=1 --a=2", "")]
    [InlineData("--initial-cluster=h1,h2 --initial-cluster-state=existing", "--initial-cluster=h2", "")]
    [InlineData("--experimental-cluster-signing-duration=1h", "--cluster-signing-duration=1h", "")]
    [InlineData("--a --audit-policy-file=/etc/kubernetes/clusterpanel/audit-policy-0a1b2c3d4e.yaml --audit-log-maxage=1", "--a", "")]
    [InlineData("--a --encryption-provider-config=/etc/kubernetes/clusterpanel/decrypt-secrets.yaml", "--a", "")]
    [InlineData("--a", "--a --encryption-provider-config=/etc/kubernetes/clusterpanel/encrypt-secrets.yaml", "")]
    [InlineData("--a --encryption-provider-config=/etc/kubernetes/clusterpanel/own.yaml", "--a", "--encryption-provider-config")]
    [InlineData("--a --admission-control-config-file=/etc/kubernetes/clusterpanel/admission-0a1b2c3d4e.yaml", "--a", "")]
    [InlineData("--a --admission-control-config-file=/etc/kubernetes/admission.yaml", "--a", "--admission-control-config-file")]
    [InlineData("--a --oidc-ca-file=/etc/kubernetes/clusterpanel/ca.pem", "--a", "--oidc-ca-file")]
    public async Task Flags_InAnyForm_AreComparedByValue(string host, string kubeadm, string edited) =>
        Assert.Equal(edited, Keys(await CompareAsync(Section("etcd", Pod("etcd", host)), Section("etcd", Pod("etcd", kubeadm)))));

    [Theory]
    [InlineData("resources: {limits: {cpu: 0.5, memory: 1024Mi}}", "resources: {limits: {cpu: 500m, memory: 1Gi}}", false, "")]
    [InlineData("resources: {limits: {memory: 1G}}", "resources: {limits: {memory: 1Gi}}", false, "memory")]
    [InlineData("startupProbe: {httpGet: {path: /metrics, scheme: HTTP}}", "startupProbe: {httpGet: {path: /health}}", false, "")]
    [InlineData("", "readinessProbe: {periodSeconds: 1}", false, "readinessProbe")]
    [InlineData("", "readinessProbe: {periodSeconds: 1}", true, "")]
    [InlineData("image: 'a/etcd:3.5.24-0'", "image: 'a/etcd:3.5.9-0'", false, "image")]
    [InlineData("image: 'a/etcd:3.5.24-0'", "image: 'a/etcd:3.5.9-0'", true, "")]
    public async Task Etcd_FromThePanelOrAnEarlierKubeadm_HasNoEdits(string host, string kubeadm, bool upgraded, string edited)
    {
        var files = Section("etcd", Pod("etcd", "--a", host)) + (upgraded ? Section("upgraded", "") : "");

        Assert.Equal(edited, Keys(await CompareAsync(files, Section("etcd", Pod("etcd", "--a", kubeadm)))));
    }

    [Theory]
    [InlineData("--encryption-provider-config=" + EncryptionSettings.Encrypting, "--v")]
    [InlineData("--a", "--profiling --tls-cipher-suites --v")]
    public async Task Flags_OfAHardeningThatHasStopped_AreThePanelsIfItsFilesAreBesideThem(string beside, string edited)
    {
        var host = Server($"--a {beside} --profiling=false --tls-cipher-suites={HardenedSettings.CipherList} --v=1");

        Assert.Equal(edited, Keys(await CompareAsync(host, Server("--a"))));
    }

    [Theory]
    [InlineData("--old --v=1")]
    [InlineData("--new --v=1")]
    public async Task Manifest_InAnIncompleteUpgrade_IsComparedWithItsOwnKubeadm(string flags) =>
        Assert.Equal("--v", Keys(await CompareAsync(Server(flags), Server("--old") + Server("--new"))));

    [Theory]
    [InlineData("encrypt-secrets.yaml", "")]
    [InlineData("own.yaml", "--encryption-provider-config")]
    public async Task ConfigMap_WithAFileInThePanelsFolder_IsEditedUnlessThatIsThePanels(string file, string edited)
    {
        var objects = Objects($"encryption-provider-config: {SettingFiles.Folder}/{file}");

        Assert.Equal(edited, Keys(await CompareAsync("", Section("kubeadm-config", "apiServer: {}"), objects)));
    }

    [Theory]
    [InlineData("Node,RBAC", "")]
    [InlineData("AlwaysAllow", "--authorization-mode")]
    public async Task ConfigMap_WithAnAuthorizationMode_IsEditedUnlessThatIsKubeadmsOwn(string mode, string edited) =>
        Assert.Equal(
            edited,
            Keys(await CompareAsync("", Section("kubeadm-config", "apiServer: {}"), Objects($"authorization-mode: \"{mode}\"")))
        );

    [Fact]
    public async Task Manifest_NotYaml_IsAProblem() =>
        Assert.Equal(EditMessages.NotParsed("etcd"), (await CompareAsync(Section("etcd", "a: b: c"), Section("etcd", "a: 1"))).Problem);

    [Fact]
    public async Task AddOn_Deleted_IsOneEditThatBecomesASetting()
    {
        var node = await CompareAsync("", Section("kubeproxydaemonset", "kind: DaemonSet") + Section("kubeproxyrole", "kind: Role"));
        var cluster = new ClusterComparison(Samples.Spec(), [node], []);

        Assert.True(new EditFold(cluster.Spec, cluster, [Assert.Single(cluster.Edits)], cluster.Spec.Version).Spec.WithoutKubeProxy);
    }

    [Theory]
    [InlineData("env", "{name: AWS_SECRET_ACCESS_KEY, value: /abC+d}", true)]
    [InlineData("env", "{name: HTTPS_PROXY, value: 'http://me:word@proxy'}", true)]
    [InlineData("args", "[--token, abc]", true)]
    [InlineData("args", "[--api-key=abc]", true)]
    [InlineData("--kubelet-client-key", "[/etc/keys/a.key]", false)]
    [InlineData("env", "{name: TOKEN, valueFrom: {secretKeyRef: {name: a, key: b}}}", false)]
    public void Value_WithTheNameOrShapeOfASecret_IsOne(string name, string value, bool isSecret) =>
        Assert.Equal(isSecret, ShownValues.HasSecret(name, ConfigurationText.Read(value)[0], Redactor.OfShapes));

    [Fact]
    public void Manifest_AnyText_IsComparedOrRefused() =>
        Mutations.Check(
            [Pod("etcd", "--a=1 --b c", "env: [{name: a, value: b}], volumeMounts: [{name: a, mountPath: /a}], ports: [{a: 1}]")],
            text =>
            {
                var node = CompareAsync(Section("etcd", text), Section("etcd", Pod("etcd", "--a"))).GetAwaiter().GetResult();
                var cluster = new ClusterComparison(Samples.Spec(), [node], []);
                return cluster.Describe(new EditFold(cluster.Spec, cluster, cluster.Edits, cluster.Spec.Version).Refused, Samples.Now);
            }
        );

    private static string Keys(NodeComparison node) => string.Join(' ', node.Differences.Select(d => d.Key)) + node.Problem?.English;

    private static Task<NodeComparison> CompareAsync(string host, string kubeadm, string objects = "items: []") =>
        NodeComparison.CreateAsync(
            Samples.Spec(),
            NodeFiles.Parse(Samples.Spec().Members[0], FakeSessions.Ok(Files(host)))!,
            objects,
            (_, _) => Task.FromResult(FakeSessions.Ok(kubeadm))
        );
}
