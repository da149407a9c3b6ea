using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

/// <summary>Runs the scripts that read a cluster for the checks, with the output of a kubectl of the test.</summary>
public sealed class CheckShellTests : IDisposable
{
    private const string From = "Error from server ";
    private const string Quota = From + "(Forbidden): pods web-a is forbidden: exceeded quota: q, requested: cpu=1, ";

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
            default/scratch|9|Running|||h4|scratch|{}||ReplicaSet|||true
            default/agent|5|Running|||h4|agent|{}||DaemonSet||
            default/elsewhere|6|Running|||h9||||||
            default/old|7|Running|a/b||h4|||||2020-01-01T00:00:00Z|
            kube-system/etcd-h1|8|Running|||h1|h1|||Node||1a2b

            """;

        Assert.Equal("alone default/shell\nempty-dir default/cache|\nheld default/old a/b\n", await RunAsync("pods", "get pods", Pods));
    }

    [Fact]
    public async Task DrainedPods_WithEmptyDir_HaveDataOnlyIfTheOwnerWouldLoseIt()
    {
        const string Pods = """
            default/bare|1|Running|||h4||{}|||||
            default/cache|2|Running|||h4|cache|map[]||ReplicaSet|||false
            default/web|3|Running|||h4|web|||ReplicaSet|||
            default/scratch|4|Running|||h4|scratch|{}||ReplicaSet|||true
            default/done|5|Succeeded|||h4|job|{}||Job|||
            default/ending|6|Running|||h4|cache|{}||ReplicaSet|2999-01-01T00:00:00Z||
            default/metrics|7|Running||{"k8s-app":"metrics-server"}|h4|metrics|{}||ReplicaSet|||
            kube-system/metrics|8|Running||{"k8s-app":"metrics-server"}|h4|metrics|{}||ReplicaSet|||
            kube-system/own|9|Running||{"app":"own"}|h4|own|{}||ReplicaSet|||

            """;
        _box.Folder.Program("kubectl", $"cat {_box.Folder.Write("answer", Pods)}");

        var pods = DrainedPod.Parse((await _box.RunPlannedAsync("drain-node", "h4", "drained-pods")).Output);

        Assert.Equal(9, pods.Count);
        Assert.Equal(
            ["default/bare", "default/cache", "default/metrics", "kube-system/own"],
            pods.Where(p => p.HasData).Select(p => p.Name)
        );
    }

    [Fact]
    public async Task ImmovablePods_OldApiServerAndGeneratedName_FindsNothing()
    {
        // This is how 1.17 answers.
        const string Create = $"""
            if grep -q '"generateName": "web'; then echo '{From}(ServerTimeout): please try again.'
            else echo '{From}(AlreadyExists): web-a'; fi
            """;

        Assert.Equal("", await AskAsync("/pods?", Create));
    }

    [Theory]
    [InlineData("/pods?", From + "(ServerTimeout): No API token found for service account", "unasked")]
    [InlineData("/pods?", From + "(ServiceUnavailable): the server is currently unable to handle the request", "unasked")]
    [InlineData("/pods?", From + "(InternalError): Internal error occurred: resource quota evaluation timed out", "unasked")]
    [InlineData("/pods?", From + "(Forbidden): pods web-a is forbidden: status unknown for quota: q", "unasked")]
    [InlineData("/pods?", "error: unexpected EOF", "unasked")]
    [InlineData("/eviction", From + "(TooManyRequests): Too many requests, please try again later.", "unasked")]
    [InlineData("/eviction", From + "(Conflict): the UID in the precondition does not match", "")]
    [InlineData("/eviction", From + "(TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget.", "evict")]
    [InlineData("/pods?", From + "(InternalError): failed calling webhook w: context deadline exceeded", "create_again")]
    [InlineData("/pods?", From + "(Forbidden): pods web-a is forbidden: failed quota: q: must specify limits.cpu", "create_again")]
    [InlineData("/pods?", "The Pod web-a is invalid: spec.containers: Required value", "create_again")]
    [InlineData("/pods?", Quota + "used: cpu=900m,memory=1024Mi,pods=2, limited: cpu=1,memory=1Gi,pods=2", "")]
    [InlineData("/pods?", Quota + "used: cpu=1,memory=1Gi, limited: cpu=1,memory=1000Mi", "create_again")]
    public async Task ImmovablePods_Answer_IsARefusalOnlyIfItLasts(string request, string answer, string kind) =>
        Assert.Equal(kind, (await AskAsync(request, $"cat {_box.Folder.Write("answer", answer)}")).Split(' ')[0]);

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

        var found = PodChecks.CheckCorefile(await RunAsync("corefile", "coredns", Corefile));

        Assert.Equal((false, "template, file"), (found.Blocks, found.Measured.English));
    }

    // A worker has a pod of a Deployment. The dry run with these words fails with the output of the command.
    private async Task<string> AskAsync(string request, string command)
    {
        _box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *"get pods"*) echo 'default/web-a|3|Running|||h4|web|||ReplicaSet||' ;;
              *"get pod "*) printf '        "%s": "%s",\n' generateName web- name web-a ;;
              *"{request}"*) {command} >&2; exit 1 ;;
              *--raw*) cat > /dev/null ;;
            esac
            """
        );
        return (await _box.RunAsync(DrainCheck.Plan(Samples.Spec().Members, 17, isUpgrade: false).Script)).Output;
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
