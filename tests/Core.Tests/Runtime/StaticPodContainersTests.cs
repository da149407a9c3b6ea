using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>On this master, users have given the name etcd to containers that are newer than that of the static pod.</summary>
public sealed class StaticPodContainersTests : IDisposable
{
    private const string Flags = "var/lib/kubelet/kubeadm-flags.env";

    // The ID, the namespace and the pod.
    private static readonly string[] Containers =
    [
        "a shop etcd-h1",
        "b kube-system etcd-0",
        "c kube-system etcd-h1-x",
        "own kube-system etcd-h1",
    ];

    private readonly Sandbox _box = new();

    public StaticPodContainersTests()
    {
        var runtime = $$"""
            [ "$1" = ps ] || { echo "$*"; exit; }
            while read -r id namespace pod; do
              for word; do
                case $word in
                  *pod.namespace=*) [ "${word##*=}" = "$namespace" ] || continue 2 ;;
                  *pod.name=*) [ "${word##*=}" = "$pod" ] || continue 2 ;;
                esac
              done
              echo "$id"
            done < {{_box.Folder.Write("containers", string.Join('\n', Containers) + "\n")}}
            """;
        _box.Folder.Program("crictl", runtime);
        _box.Folder.Program("docker", runtime);
        _box.Folder.Program("uname", "echo H1\n");
    }

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("", "exec own etcdctl")]
    [InlineData("--network-plugin=cni", "exec -e ETCDCTL_API=3 own etcdctl")]
    public async Task Functions_EachRuntime_TakeOnlyTheStaticPod(string flags, string exec)
    {
        _box.Folder.Write(Flags, flags);

        Assert.Equal($"own\n{exec}\nlogs --tail 40 own\n", await RunAsync("running etcd; inside etcd etcdctl; log_of etcd"));
    }

    [Fact]
    public async Task Running_NodeHasAnotherNameThanItsHost_FindsTheStaticPod()
    {
        _box.Folder.Program("uname", "echo other\n");
        _box.Folder.Write(Flags, "KUBELET_KUBEADM_ARGS=\"--v=1 --hostname-override=h1\"\n");

        Assert.Equal("own\n", await RunAsync("running etcd"));
    }

    [Theory]
    [InlineData("h1")]
    [InlineData("master-10.example0")]
    public async Task StaticPods_HostWasRenamedWhileKubeletRuns_HaveTheNameInItsCertificate(string node)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest($"CN=system:node:{node}, O=system:nodes", key, HashAlgorithmName.SHA256).Create(
            new X500DistinguishedName("CN=kubernetes"),
            X509SignatureGenerator.CreateForECDsa(key),
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(1),
            [1]
        );
        _box.Folder.Write(
            "var/lib/kubelet/pki/kubelet-client-current.pem",
            $"{certificate.ExportCertificatePem()}\n{key.ExportECPrivateKeyPem()}\n"
        );
        _box.Folder.Program("uname", "echo other\n");

        Assert.Equal($"etcd-other\netcd-{node}\n", await RunAsync("static_pods etcd"));
    }

    [Fact]
    public async Task PodWords_EachContainerHasFailed_AreThoseOfTheStaticPod()
    {
        File.SetLastWriteTimeUtc(_box.Folder.Write("mark", ""), DateTime.UnixEpoch);
        foreach (var words in Containers.Select(c => c.Split(' ')))
        {
            _box.Folder.Write($"var/log/pods/{words[1]}_{words[2]}_1/etcd/0.log", $"now stderr F Error: {words[0]}\n");
        }

        Assert.Equal("Error: own\n", await RunAsync($"{ShellScript.Text("last-words-functions")}\npod_words mark | cut -f 3"));
    }

    private async Task<string> RunAsync(string commands) =>
        (
            await _box.RunAsync(
                $"set -eu\n{ShellScript.Text("container-functions")}\n{ShellScript.Text("container-log-functions")}\n{commands}"
            )
        ).Output;
}
