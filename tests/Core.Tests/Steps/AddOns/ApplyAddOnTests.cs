using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ApplyAddOnTests : IDisposable
{
    private const string Keeping = "--server-side --field-manager=clusterpanel --force-conflicts=false";
    private const string Forcing = "--server-side --field-manager=clusterpanel --force-conflicts=true";
    private const string Conflict = "error: Apply failed with 1 conflict: conflict with \"kubectl-edit\" using apps/v1: .spec.replicas";
    private const string NoCrd = "no matches for kind \"Cart\" in version \"lab.example/v1\"";

    private readonly Sandbox _box = new();

    public ApplyAddOnTests()
    {
        Directory.CreateDirectory(_box.Localize($"{HostDirectories.Unpacked(Samples.Package())}/addons"));
        _box.Folder.Write("calls", "");
        _box.Folder.Program("sleep", "");
        // Each apply takes 100 seconds.
        _box.Folder.Program("date", "echo $(($(wc -l < calls) * 100))");
    }

    private string[] Calls => File.ReadAllLines(_box.Folder["calls"]);

    public void Dispose() => _box.Dispose();

    [Fact]
    public void RunAsync_PodsNeverStart_FailsWithTheirReason()
    {
        var bench = new StepBench("add-on", "h1")
            .On("h1", "api-ready", "")
            .On("h1", "running", FakeSessions.Result(1, "", "untolerated taint\n"));

        Assert.Matches("untolerated taint", bench.RunFails().Message);
    }

    [Theory]
    [InlineData("", 0, 0, Keeping)]
    [InlineData(NoCrd, 1, 0, Keeping, Forcing)]
    [InlineData(NoCrd, 9, 1, Keeping, Forcing)]
    [InlineData(NoCrd + Conflict, 1, 1, Keeping)]
    [InlineData("failed to create typed patch object", 1, 0, Keeping, "--overwrite=false")]
    [InlineData("The Service is invalid", 1, 1, Keeping)]
    public async Task Apply_KubectlFails_TriesAgainOnlyIfThatCanHelp(string error, int times, int code, params string[] calls)
    {
        Kubectl("", error, times);

        Assert.Equal(code, (await ApplyAsync(overwrite: false)).ExitCode);
        Assert.Equal(calls, Calls);
    }

    [Fact]
    public async Task Apply_EditedField_IsOverwrittenOnlyAfterItWasNamedAndAccepted()
    {
        Kubectl(Conflict);
        Assert.Matches(@"^deployment.apps/till\nconflict with ""kubectl-edit"".*replicas\n", (await ApplyAsync(overwrite: true)).Error);
        await ApplyAsync(overwrite: false);
        Kubectl($"{Conflict}\n- .spec.paused");
        Assert.Matches("paused", (await ApplyAsync(overwrite: true)).Error);
        Assert.Empty(Calls);

        Assert.Equal(0, (await ApplyAsync(overwrite: true)).ExitCode);
        Assert.Equal([Forcing], Calls);
    }

    [Theory]
    [InlineData("v1.21.0", "")]
    [InlineData("v1.22.0", "--server-side --field-manager=kubectl --force-conflicts=true")]
    public async Task Apply_PodNetwork_IsServerSideWhereThatIsStable(string version, string call)
    {
        Kubectl("");

        await _box.RunPlannedAsync("pod-network", "h1", "apply", version: version);

        Assert.Equal([call], Calls);
    }

    [Theory]
    [InlineData("apps/v1 Deployment", "deployment \"a\" successfully rolled out", "", 0)]
    [InlineData("apps/v1 Deployment", "Waiting for deployment \"a\" rollout to finish", "", 1)]
    [InlineData("apps/v1 StatefulSet", "rollout status is only available for RollingUpdate", "1,2,2", 0)]
    [InlineData("apps/v1 StatefulSet", "rollout status is only available for RollingUpdate", "1,2,", 1)]
    [InlineData("apiregistration.k8s.io/v1 APIService", "", "False", 1)]
    [InlineData("batch/v1 Job", "", "True", 0)]
    [InlineData("v1 Pod", "", "Pending", 1)]
    [InlineData("lab.example/v1 Job", "", "", 0)]
    public async Task Running_Object_SucceedsIfItIsReady(string kind, string rollout, string field, int code)
    {
        _box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *custom-columns*) printf '%s\n' '{kind} shop a' 'v1 Namespace <none> shop' ;;
              *rollout*) echo '{rollout}' ;;
              *) printf '{field}' ;;
            esac
            """
        );

        Assert.Equal(code, (await _box.RunPlannedAsync("add-on", "h1", "running")).ExitCode);
    }

    [Theory]
    [InlineData("local-path", "node NoSchedule\nnode PreferNoSchedule NoExecute", 0)]
    [InlineData("local-path", "node NoSchedule\nnode PreferNoSchedule", 1)]
    [InlineData("metrics-server", "node NoSchedule\nnode ", 1)]
    [InlineData("shop", "node NoSchedule", 1)]
    public async Task Running_PodsArePending_SucceedsOnlyForADefaultWithoutANode(string name, string taints, int code)
    {
        _box.Folder.Program("kubectl", $"case \"$*\" in *nodes*) echo '{taints}' ;; *columns*) echo apps/v1 Deployment a b ;; esac");

        Assert.Equal(code, (await _box.RunAsync(Script("running", Samples.Spec(), name))).ExitCode);
    }

    [Theory]
    [InlineData("local-path|||", "defaultVolumeType=local storageclass.kubernetes.io/is-default-class=true")]
    [InlineData("ceph|true||\nlocal-path|||", "defaultVolumeType=local")]
    [InlineData("ceph||true|\nlocal-path|||", "defaultVolumeType=local")]
    [InlineData("local-path|false||hostPath", "")]
    [InlineData("own|||", "")]
    public async Task Apply_LocalPath_UsesTheDataDiskAndIsTheDefaultUnlessAnotherIs(string classes, string annotations)
    {
        var manifest = _box.Localize($"{HostDirectories.Unpacked(Samples.Package())}/addons/local-path.yaml");
        await File.WriteAllTextAsync(manifest, _box.Localize("\"/opt/local-path-provisioner\"\n"), TestContext.Current.CancellationToken);
        _box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *storageclasses*) echo '{classes}' ;;
              *'annotate storageclass'*) shift 6; printf %s "$*" >> calls ;;
              *force-conflicts*) for file; do :; done; cat "$file" >> calls ;;
            esac
            """
        );

        var result = await _box.RunAsync(
            Samples.Fence.Guard(Script("apply", Samples.Spec() with { DataDirectory = "/data" }, "local-path"))
        );

        Assert.Equal(0, result.ExitCode);
        Assert.EndsWith($"/data/local-path-provisioner\" {annotations}".TrimEnd(), string.Join(' ', Calls), StringComparison.Ordinal);
    }

    private static string Script(string key, ClusterSpec spec, string name) =>
        new ApplyAddOn().Commands(Samples.Input().With(spec), spec.Members[0], new(name, false)).Single(c => c.Key == key).Script;

    private Task<ToolResult> ApplyAsync(bool overwrite)
    {
        var commands = new ApplyAddOn().Commands(Samples.Input(), Samples.Spec().Members[0], new("shop", overwrite));
        return _box.RunAsync(Samples.Fence.Guard(commands.Single(c => c.Key == "apply").Script));
    }

    private void Kubectl(string dryRunError, string error = "", int times = 0) =>
        _box.Folder.Program(
            "kubectl",
            $"""
            shift 3
            case "$*" in
              get*) printf '%s\n' namespace/shop deployment.apps/till ;;
              annotate*) ;;
              *dry-run*) echo namespace/shop; echo '{dryRunError}' >&2 ;;
              *)
                echo "$*" | sed 's/ -f .*//; s/^apply *//' >> calls
                if [ "$(wc -l < calls)" -le {times} ]; then echo '{error}' >&2; exit 1; fi ;;
            esac
            """
        );
}
