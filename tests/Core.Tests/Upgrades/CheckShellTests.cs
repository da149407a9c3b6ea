using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

/// <summary>Runs the scripts that read a cluster for the checks, with the output of a kubectl of the test.</summary>
public sealed class CheckShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task RemovedObjects_ManifestsWithSeveralKeys_AreNamed()
    {
        const string Objects = """
            PriorityClass /high||||{"apiVersion":"scheduling.k8s.io/v1beta1","description":"first","kind":"PriorityClass","metadata":{}}

            StorageClass /fast||||{"allowVolumeExpansion":true,"apiVersion":"storage.k8s.io/v1beta1","kind":"StorageClass","metadata":{}}

            Ingress default/web||||{"apiVersion":"extensions/v1beta1","kind":"Ingress","spec":{"x":{"apiVersion":"v1","kind":"Secret"}}}

            StorageClass /new||||{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{}}

            StorageClass /created||||

            """;

        Assert.Equal(
            "scheduling.k8s.io/v1beta1 PriorityClass /high\nstorage.k8s.io/v1beta1 StorageClass /fast\n"
                + "extensions/v1beta1 Ingress default/web\n",
            await RunAsync("objects", "priorityclasses", Objects)
        );
    }

    // The times, API versions and managers of the object's writes, and the manifest of kubectl apply.
    [Theory]
    [InlineData("2021-05-01T08:00:00Z|batch/v1beta1|helm|", true)]
    [InlineData("2021-05-01T08:00:00Z 2022-05-01T08:00:00Z|batch/v1beta1 batch/v1|helm helm|", false)]
    [InlineData("2022-05-01T08:00:00Z 2021-05-01T08:00:00Z|batch/v1 batch/v1beta1|helm helm|", false)]
    [InlineData("2021-05-01T08:00:00Z 2022-05-01T08:00:00Z|batch/v1beta1 batch/v1|helm operator|", true)]
    [InlineData("2021-05-01T08:00:00Z 2022-05-01T08:00:00Z|batch/v1 batch/v1beta1|helm kube-controller-manager|", false)]
    [InlineData("2021-05-01T08:00:00Z 2022-05-01T08:00:00Z|batch/v1 batch/v1beta1|helm kubectl-label|", false)]
    [InlineData("2021-05-01T08:00:00Z|batch/v1beta1|kubectl-create|", true)]
    [InlineData("2021-05-01T08:00:00Z|batch/v1beta1|kubectl-create|{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\"}", false)]
    public async Task RemovedObjects_WrittenByOtherClients_AreNamedByTheLastWriteOfEach(string writes, bool named) =>
        Assert.Equal(
            named ? "batch/v1beta1 CronJob default/report\n" : "",
            await RunAsync("objects", "cronjobs", $"CronJob default/report|{writes}\n", "v1.25.0")
        );

    [Fact]
    public async Task RemovedObjects_PodSecurityPolicy_IsAlwaysNamed() =>
        Assert.Equal(
            "policy/v1beta1 PodSecurityPolicy /restricted\n",
            await RunAsync("objects", "podsecuritypolicies", "PodSecurityPolicy /restricted||||\n", "v1.25.0")
        );

    [Fact]
    public async Task ImmovablePods_EachKind_NamesThoseThatADrainStopsAt()
    {
        const string Pods = """
            default/shell|1|Running|||h4||||||
            default/done|2|Succeeded|||h4||||||
            default/web|3|Running|||h4|web|||ReplicaSet||
            default/cache|4|Running|||h4|cache|{}||ReplicaSet||
            default/agent|5|Running|||h4|agent|{}||DaemonSet||
            default/elsewhere|6|Running|||h9||||||
            default/old|7|Running|a/b||h4|||||2020-01-01T00:00:00Z|
            kube-system/etcd-h1|8|Running|||h1|h1|||Node||1a2b

            """;

        Assert.Equal("alone default/shell\nlocal default/cache\nheld default/old a/b\n", await RunAsync("pods", "get pods", Pods));
    }

    [Fact]
    public async Task Corefile_OwnPlugins_AreNamedWithoutTheirOptions()
    {
        const string Corefile = """
            .:53 {
                errors # {
                template IN A example {
                    answer "{{ .Name }} 60 IN A 10.0.0.1"
                }
                cache 30
            }
            corp:53 {
                file /zones/corp
            }
            """;

        var found = PodChecks.OfCorefile(await RunAsync("corefile", "coredns", Corefile));

        Assert.Equal((false, "template, file"), (found.Blocks, found.Measured.English));
    }

    // Runs a command of the checks. Requests with these words get the answer, and others an empty one.
    private async Task<string> RunAsync(string key, string request, string answer, string version = "v1.22.17")
    {
        var file = _box.Folder.Write("answer", answer);
        _box.Folder.Program("kubectl", $"case \"$*\" in *\"{request}\"*) cat {file} ;; *--raw*) cat > /dev/null ;; esac\n");
        var next = KubernetesVersion.Parse(version);
        var script = ClusterChecks.Commands(Samples.Spec() with { Version = next }, next.Minor - 1).Single(c => c.Key == key).Script;

        var result = await _box.RunAsync(script);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        return result.Output;
    }
}
