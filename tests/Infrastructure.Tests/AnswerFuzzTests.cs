using System.IO.Compression;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests;

/// <summary>
/// For any response of a cluster's API and any package, the parser returns a result within limits or throws the one exception.
/// </summary>
public sealed class AnswerFuzzTests : IDisposable
{
    // As kubeadm 1.20 writes it.
    internal const string ClusterConfiguration = """
        apiServer:
          certSANs:
          - apiserver.cluster.local
          - 10.103.97.2
          timeoutForControlPlane: 4m0s
        apiVersion: kubeadm.k8s.io/v1beta2
        certificatesDir: /etc/kubernetes/pki
        clusterName: kubernetes
        controlPlaneEndpoint: apiserver.cluster.local:6443
        dns:
          type: CoreDNS
        kind: ClusterConfiguration
        kubernetesVersion: v1.20.2
        networking:
          dnsDomain: cluster.local
          podSubnet: 100.64.0.0/10
          serviceSubnet: 10.96.0.0/12
        scheduler: {}
        """;

    private const string Nodes =
        """{"kind":"NodeList","apiVersion":"v1","metadata":{"resourceVersion":"1042"},"items":["""
        + "\n"
        + """{"metadata":{"name":"w1","labels":{"kubernetes.io/arch":"amd64"}},"spec":"""
        + """{"unschedulable":true,"taints":[{"key":"a","effect":"NoSchedule"}]},"status":"""
        + """{"capacity":{"cpu":"4","memory":"8145312Ki"},"conditions":"""
        + """[{"type":"Ready","status":"Unknown","lastTransitionTime":"2024-05-06T07:08:09Z"}],"addresses":"""
        + """[{"type":"InternalIP","address":"10.0.0.14"}],"nodeInfo":{"kubeletVersion":"v1.20.1"}}},"""
        + "\n"
        + """{"metadata":{"name":"m1","creationTimestamp":"2024-05-06T07:08:09Z","labels":"""
        + """{"node-role.kubernetes.io/control-plane":""}},"spec":{},"status":{"conditions":[{"type":"Ready","status":"True"}]}}]}""";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void ClusterConfiguration_AnyText_IsReadOrRefused() =>
        Mutations.Check([ClusterConfiguration], text => KubeadmConfig.Parse("m1", text));

    [Fact]
    public void Nodes_AnyAnswer_AreReadOrRefused() => Mutations.Check([Nodes], json => NodeStates.Of("m1", NodeList(json)));

    [Fact]
    public void Labels_AnyAnswer_AreReadOrRefused() => Mutations.Check([Nodes], json => NodeStates.Labels("m1", NodeList(json)));

    [Fact]
    public void Package_AnyContent_IsReadOrRefused()
    {
        var reader = new PackageReader(TimeProvider.System);

        // Small, because it is read ten thousand times.
        var images = SavedImages.Docker(
            "amd64",
            PackageBuilder
                .Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0")
                .Where(i => i.StartsWith("k8s.gcr.io/", StringComparison.Ordinal))
        );
        Mutations.Check([PackageBuilder.Good().With(PackageBuilder.Images, images.Tar()).Tar()], changed =>
        {
            using (var file = new GZipStream(File.Create(_file), CompressionLevel.Fastest))
            {
                file.Write(changed);
            }

            try
            {
                return reader.Read(_file, CancellationToken.None);
            }
            catch (InvalidInputException e)
            {
                throw new HostAnswerException("package", "The package", e.Message);
            }
        });
    }

    [Fact]
    public void ImageNames_AnyIndex_AreReadOrRefused()
    {
        var images = SavedImages
            .Ctr("amd64", "k8s.gcr.io/pause:3.2", "calico/node:v3.8.2")
            .With(
                "manifest.json",
                """[{"Config":"c.json","RepoTags":["registry.k8s.io/pause:3.2"],"Layers":["l.tar"]},"""
                    + """{"Config":"d.json","RepoTags":null,"Layers":[]}]"""
            );
        Mutations.Check([images.Tar()], tar =>
        {
            try
            {
                return HostAnswer.Read("package", "images.tar", () =>
                    new ImageCheck(
                        ImageArchive.Read(ImageArchive.Name, new MemoryStream(tar), () => 0, _ => true, CancellationToken.None),
                        "amd64"
                    ).Names()
                );
            }
            catch (PackageProblemException e)
            {
                throw new HostAnswerException("package", "images.tar", e.Message);
            }
        });
    }

    private static ApiList<ApiNode> NodeList(string json) =>
        HostAnswer.Read("m1", "The answer", () =>
            JsonSerializer.Deserialize<ApiList<ApiNode>>(json, JsonSerializerOptions.Web) ?? throw new JsonException()
        );
}
