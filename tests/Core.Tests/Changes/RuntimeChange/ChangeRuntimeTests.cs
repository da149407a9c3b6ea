using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ChangeRuntimeTests
{
    private const string Old = "v1.19.16";

    private readonly ClusterChangeBench _bench = new();
    private string[] _withMirror = [];
    private string _docker = "images 500\nroom 9000\n";

    public ChangeRuntimeTests()
    {
        _bench.Cluster.Spec = Samples.Spec(Old);
        _bench.Api.Running = _bench.Api.Running! with { Version = KubernetesVersion.Parse(Old) };
        _bench.Sessions.Respond = (host, command, _) =>
        {
            var own = _withMirror.Contains(host.Name) ? "mirror https://own.example/\n" : "";
            return Task.FromResult(FakeSessions.Ok(command.Summary.Code == RuntimeChangeMessages.ReadDocker.Code ? _docker + own : ""));
        };
    }

    [Fact]
    public async Task Plan_PackageOfTheNextVersion_ChangesWorkersFirstAndKeepsTheVersion()
    {
        var plan = await PlanAsync();

        Assert.Equal((RuntimeKind.Containerd, Old), (plan.Spec.Runtime, $"{plan.Spec.Version}"));
        Assert.Equal(
            ["h4 h5", "h1", "h2", "h3"],
            plan.Stages.Where(s => s.Step == "switch-runtime").Select(s => string.Join(' ', s.Hosts.Select(h => h.Member.HostName)))
        );
        Assert.Equal(1, plan.Stages.Single(s => s.Key == "add-containerd").Wave);
        Assert.False(plan.MayBeSkipped(plan.Spec.Workers.First(), _ => true));
        Assert.Contains("no node can join", plan.Warning!.English, StringComparison.Ordinal);
        _bench.Cluster.Begin(plan.Spec, plan.NeededPackageId());
        Assert.Equal(RuntimeKind.Docker, _bench.Cluster.Spec.Runtime);
    }

    [Fact]
    public async Task Plan_DockerHasMirrors_AddsThemToTheSettingsOnce()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Registries = [new("docker.io") { Mirrors = ["https://a.example"] }] };
        _docker += "mirror https://a.example/\nmirror https://b.example/\ninsecure 10.0.0.5:5000\n";

        Assert.Equal(
            ["docker.io https://a.example https://b.example", "10.0.0.5:5000 http://10.0.0.5:5000"],
            (await PlanAsync()).Spec.Registries!.Select(r => string.Join(' ', [r.Host, .. r.Mirrors]))
        );
    }

    [Theory]
    [InlineData("h4", false)]
    [InlineData("h1 h2 h4", false)]
    [InlineData("h4 h5", true)]
    [InlineData("h1 h2 h3", true)]
    public async Task Plan_SomeNodesHaveAMirror_TakesItFromAllMastersOrAllWorkers(string nodes, bool isTaken)
    {
        _withMirror = nodes.Split(' ');

        Assert.Equal(isTaken, await Record.ExceptionAsync(() => PlanAsync()) is null);
        Assert.Equal(isTaken, (await PlanAsync("docker-registry:docker.io")).Spec.Registries is [_]);
    }

    [Fact]
    public async Task Plan_StoppedChangeHasCarriedAMirrorOver_KeepsIt()
    {
        _withMirror = ["h4", "h5"];
        var stopped = await _bench.StartAsync(new ChangeRuntime(Samples.ClusterId), (await PlanAsync()).Hash());
        _bench.Store.Set(stopped.Id, DeploymentStatus.Canceled);
        _withMirror = ["h5"];

        Assert.Equal(["https://own.example"], Assert.Single((await PlanAsync()).Spec.Registries!).Mirrors);
    }

    [Theory]
    [InlineData("mounts ci runner runner-1\n", "docker-socket:ci/runner")]
    [InlineData("setting default-runtime\n", "docker-setting:default-runtime")]
    [InlineData("setting proxy\n", "docker-setting:proxy")]
    [InlineData("ca registry.example bm8gUEVN\n", "docker-registry:registry.example")]
    [InlineData("images 5000\n", "disk:h1")]
    public async Task Plan_SomethingWouldBeLost_WaitsUntilItIsAccepted(string found, string name)
    {
        _docker = found + _docker;

        var risks = (await Assert.ThrowsAsync<ConflictException>(() => PlanAsync())).Risks;

        Assert.Equal(name, risks[0].Name);
        Assert.Contains(name, (await PlanAsync([.. risks.Select(r => r.Name)])).Accepted!);
    }

    [Theory]
    [InlineData("HasContainerd")]
    [InlineData("NoPackage")]
    [InlineData("OwnContainerd")]
    [InlineData("NodeUnreadable")]
    public async Task Plan_Obstacle_IsRefused(string code)
    {
        Action plant = code switch
        {
            "HasContainerd" => () => _bench.Cluster.Spec = Samples.Spec(),
            "NoPackage" => () => _bench.Packages.Packages[0] = Samples.OtherPackage("v1.21.2"),
            "OwnContainerd" => () => _docker += "containerd 1.2.13\n",
            _ => () => _bench.SwitchOff("h4"),
        };
        plant();
        var expected = code switch
        {
            "HasContainerd" => "already uses containerd",
            "NoPackage" => "v1.19.16 or 1.20",
            "OwnContainerd" => "Docker on h1 uses containerd 1.2.13",
            _ => "Docker on h4 cannot be read",
        };

        Assert.Contains(expected, (await Assert.ThrowsAsync<ConflictException>(() => PlanAsync())).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upgrade_SomeNodesHaveChanged_IsRefused()
    {
        _bench.Api.Nodes.Add(new("h4", NodeRole.Worker, true, Old, "10.0.0.14", null, true) { UsesContainerd = true });

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(new UpgradeCluster(Samples.ClusterId, [])));

        Assert.Equal(AdoptionMessages.RuntimesDiffer.Code, refusal.Reason.Code);
    }

    [Theory]
    [InlineData("v1.17.5", "v1.18.8", "18-18 Docker has, 19-19 Docker lacks, 20-23 Containerd lacks, 24-26 Containerd builds")]
    [InlineData("v1.19.16", "v1.20.2", "20-20 Containerd has, 21-23 Containerd lacks, 24-26 Containerd builds")]
    [InlineData("v1.23.6", "v1.25.3", "24-24 Containerd builds, 25-25 Containerd has, 26-26 Containerd builds")]
    public void Way_ClusterWithDocker_ChangesBeforeTheFirstPackageWithContainerd(string version, string registered, string expected)
    {
        var way = UpgradeLeg.Way(Samples.Spec(version) with { Runtime = RuntimeKind.Docker }, [Samples.Package(registered).Manifest], 26);

        var legs = way.Select(l => $"{l.First}-{l.Last} {l.Runtime} {(l.IsRegistered ? "has" : l.CanBeBuilt ? "builds" : "lacks")}");
        Assert.Equal(expected, string.Join(", ", legs));
    }

    private Task<Plan> PlanAsync(params string[] accepted) =>
        _bench.PlanAsync(new ChangeRuntime(Samples.ClusterId) { Accepted = accepted });
}
