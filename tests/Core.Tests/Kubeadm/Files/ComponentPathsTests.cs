using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class ComponentPathsTests
{
    private const string Volume = "extraVolumes: [{name: own, hostPath: /srv/, mountPath: /in}]";

    [Theory]
    [InlineData("scheduler: {extraArgs: {config: /srv/a}}", "/srv/a", "kube-scheduler", "scheduler")]
    [InlineData("scheduler: {extraArgs: {config: /in/a}, " + Volume + "}", "/srv/a", "kube-scheduler", "")]
    [InlineData("scheduler: {" + Volume + "}", "/srv/a", "kube-scheduler", "")]
    [InlineData("scheduler: {extraArgs: {config: /etc/kubernetes/pki/a}}", "/etc/kubernetes/pki/a", "kube-scheduler", "scheduler")]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /etc/kubernetes/pki/a}}", "/etc/kubernetes/pki/a", "kube-apiserver", "")]
    [InlineData("", "/srv/a", "kube-apiserver", "apiServer")]
    public void File_OfTheSettings_IsMountedOnceAndRestartsItsReader(string fields, string path, string reader, string mounted)
    {
        var spec = FileSamples.With(fields, FileSamples.Given(path));

        var cluster = OwnConfiguration.Document(EffectiveConfiguration.Of(spec), ConfigurationFields.Cluster, spec.Version);

        var mounting = cluster.Fields!.Where(f =>
            f.Value.Find("extraVolumes")?.Items!.Exists(v => v.Find("hostPath")!.Value == path) == true
        );
        Assert.Equal(mounted, string.Join(' ', mounting.Select(f => f.Key)));
        Assert.Equal([reader], ChangedComponents.On(spec.Members[0], new(spec, spec with { Files = [new(path, new("other"))] })));
        Assert.Empty(ComponentPaths.Unseen(spec, spec.Version));
        Assert.Empty(ComponentPaths.NeededWithVolumes(spec, spec.Version));
    }

    [Theory]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /etc/kubernetes/a}}", 1, "")]
    [InlineData("apiServer: {extraArgs: {tls-sni-cert-key: '/srv/a,/srv/b:name'}}", 2, "")]
    [InlineData("etcd: {local: {extraArgs: {client-crl-file: /etc/kubernetes/pki/a}}}", 1, "")]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /inner/a}, " + Volume + "}", 1, "")]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /in/a}, " + Volume + "}", 0, "/srv/a")]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /etc/kubernetes/pki/a}}", 0, "/etc/kubernetes/pki/a")]
    [InlineData("apiServer: {extraArgs: {oidc-ca-file: /etc/kubernetes/pki/ca.crt, audit-log-path: /a, log-file: /b}}", 0, "")]
    public void Path_InAFlag_IsUnseenOrNeededOnTheMaster(string fields, int unseen, string needed)
    {
        var spec = FileSamples.With(fields);

        Assert.Equal(unseen, ComponentPaths.Unseen(spec, spec.Version).Count());
        Assert.Equal(needed, string.Join(' ', ComponentPaths.Needed(spec)));
    }

    [Fact]
    public void Needed_FlagAndVolumeInAPatch_CountOnItsNodes()
    {
        const string Patch = """
            - {op: add, path: /spec/containers/0/command/-, value: --config=/in/a}
            - {op: add, path: /spec/containers/0/volumeMounts/-, value: {name: own, mountPath: /in}}
            - {op: add, path: /spec/volumes/-, value: {name: own, hostPath: {path: /srv}}}
            """;
        var spec = Samples.Spec() with { Patches = [new("kube-scheduler", Patch) { Type = PatchType.Json, Nodes = ["h2"] }] };

        Assert.Empty(ComponentPaths.Needed(spec, spec.Members[0]));
        Assert.Equal(["/srv/a"], ComponentPaths.Needed(spec, spec.Members[1]));
    }
}
