using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class AddNodesPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_AddMasterAndWorker_ChangesThemAndTheLoadBalancers()
    {
        var plan = await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], [Samples.HostId(7)]));

        Assert.Equal("Add master h6 and worker h7 to cluster blue", plan.Title);
        Assert.Equal(["h6", "h7"], Hosts("claim-host"));
        Assert.Equal(["h6"], Hosts("join-control-plane"));
        Assert.Equal(["h4", "h5"], Hosts("enter-load-balancer-lists"));
        Assert.Equal(["h7"], Hosts("join-worker"));
        Assert.Equal(["h1", "h2", "h3", "h6", "h4", "h5", "h7"], plan.Spec.Members.Select(m => m.HostName));
        var lists = plan.Stages.Single(s => s.Key == "enter-load-balancer-lists");
        Assert.True(lists.Optional);
        Assert.Contains("10.0.0.16", lists.Hosts[0].Commands.Single(c => c.Key == "install").Script, StringComparison.Ordinal);
        Assert.True(plan.Stages.ToList().FindIndex(s => s.Key == "join-control-plane") < plan.Stages.ToList().IndexOf(lists));

        IEnumerable<string> Hosts(string stage) => plan.Stages.Single(s => s.Key == stage).Hosts.Select(h => h.Member.HostName);
    }

    [Fact]
    public async Task PreviewAsync_PackageLacksImagesOfTheRunningPodNetwork_NamesThem()
    {
        var images = $"image calico/node:v3.8.2\nimage {Samples.Package().Manifest.Images[0]}\n";
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Script == RunningPodNetwork.Script ? images : _bench.Etcd));

        var worker = await _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]));
        var master = await _bench.PreviewAsync(
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), false, new DrainOptions())
        );

        Assert.EndsWith("Missing: calico/node:v3.8.2.", Assert.Single(worker.Warnings).English, StringComparison.Ordinal);
        Assert.Equal(worker.Warnings, master.Warnings);
    }

    [Fact]
    public async Task PreviewAsync_AddWorker_ChangesOnlyTheFirewallsOfOtherHostsAndBeforeItJoins()
    {
        var plan = await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]));

        // Any master can run the other commands, which only use the API.
        var stage = Assert.Single(plan.Stages, s => s.Hosts.Any(h => h.Member.HostName != "h7" && h.Commands.Any(c => !c.OnControlPlane)));
        Assert.Equal(("firewall-members", true), (stage.Key, stage.Optional));
        Assert.Contains(stage, plan.Stages.TakeWhile(s => s.Key != "check-settings"));
    }

    [Fact]
    public async Task PreviewAsync_ClusterWasUpgradedByHand_UsesItsVersion()
    {
        _bench.Api.Running = _bench.Api.Running! with { Version = KubernetesVersion.Parse("v1.21.4") };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]))
        );
        var same = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PackageAsync(Samples.ClusterId));
        _bench.Packages.Packages.Add(Samples.Package("v1.21.4"));
        var package = await _bench.PackageAsync(Samples.ClusterId);
        var plan = await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]));

        Assert.Contains("v1.21.4", Assert.Single(e.Errors, f => f.Field == "package").Message.English, StringComparison.Ordinal);
        Assert.Equal(e.Message, same.Message);
        Assert.Equal(package.Id, plan.Spec.PackageId);
        Assert.Equal("v1.21.4", plan.Spec.Version.ToString());
    }

    [Fact]
    public async Task PackageAsync_FileWasReplacedAndRegisteredAgain_UsesTheNewPackage()
    {
        var original = _bench.Packages.Packages[0];
        var again = new OfflinePackage
        {
            FileName = original.FileName,
            Path = original.Path,
            Size = 1,
            Sha256 = "another",
            Manifest = original.Manifest,
        };
        _bench.Packages.Packages.Add(again);
        Assert.Same(original, await _bench.PackageAsync(Samples.ClusterId));

        original.FileState = PackageFileState.Changed;

        Assert.Same(again, await _bench.PackageAsync(Samples.ClusterId));
    }

    [Fact]
    public async Task PackageAsync_UpgradeIsIncomplete_UsesTheNewVersionForTheClustersHosts()
    {
        var suitable = Samples.OtherPackage("v1.20.7");
        _bench.Packages.Packages.AddRange([Samples.OtherPackage("v1.20.7", m => m with { Architecture = "arm64" }), suitable]);
        _bench.UpgradeAllBut("h4");

        Assert.Same(suitable, await _bench.PackageAsync(Samples.ClusterId));
    }

    [Fact]
    public async Task PreviewAsync_NewNodesLackCniPlugins_WarnsAsTheCreationDoes()
    {
        _bench.Cluster.Spec = Samples.Spec(Samples.DockerVersion);
        _bench.Api.Running = _bench.Api.Running! with { Version = _bench.Cluster.Spec.Version };
        _bench.Packages.Packages[0] = Samples.Package(Samples.DockerVersion);

        var worker = await _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]));
        var master = await _bench.PreviewAsync(
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), false, new DrainOptions())
        );

        Assert.Contains("install them in /opt/cni/bin", Assert.Single(worker.Warnings).English, StringComparison.Ordinal);
        Assert.Equal(worker.Warnings, master.Warnings);
    }

    [Theory]
    [InlineData(4, "workers", "h4 is already a member of the cluster.")]
    [InlineData(99, "workers", "A chosen host is no longer in the inventory. Choose again.")]
    public async Task PreviewAsync_AddUnsuitableHost_NamesTheField(int host, string field, string message)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(host)]))
        );

        Assert.Equal((field, message), e.Errors.Select(f => (f.Field, f.Message)).First());
    }

    [Theory]
    [InlineData("h2", true, true)]
    [InlineData("h2", false, false)] // a dead master keeps the old version
    [InlineData("h4", true, false)] // a worker may be upgraded later
    public async Task PreviewAsync_AddWhileTheClusterIsUpgradedByHand_IsRefused(string older, bool ready, bool refused)
    {
        _bench.Packages.Packages[0] = Samples.Package("v1.20.7");
        _bench.UpgradeAllBut(older, ready);

        var preview = _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]));

        if (refused)
        {
            var e = await Assert.ThrowsAsync<ConflictException>(() => preview);
            Assert.Equal(ClusterChangeBench.IsBeingUpgraded, e.Message);
        }
        else
        {
            Assert.Contains("h6", (await preview).Plan.Spec.Members.Select(m => m.HostName));
        }
    }

    [Fact]
    public async Task PreviewAsync_NoEtcdResponds_IsRefusedWithTheReasonOfEachMaster()
    {
        _bench.Sessions.Respond = (host, _, _) => Task.FromResult(FakeSessions.Result(1, "", $"no etcd on {host.Name}\n"));

        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], []))
        );

        Assert.Equal(
            "No etcd member responds, so the panel cannot start this deployment. h1: no etcd on h1 h2: no etcd on h2 h3: no etcd on h3",
            e.Message
        );
    }

    [Fact]
    public async Task PreviewAsync_AddMasterWhileAMemberIsUnhealthy_IsRefused()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2!", "h3");

        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], []))
        );

        Assert.Contains(
            "The etcd member h2 is unhealthy: 2 of 3 are healthy. Replace or remove that master first.",
            e.Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("h7", "10.9.9.9")]
    [InlineData("other", "10.0.0.17")]
    public async Task PreviewAsync_AddHostThatIsAlreadyANode_SaysWhy(string name, string address)
    {
        _bench.Api.Nodes.Add(new NodeState(name, NodeRole.Worker, true, "v1.20.2", address, null, true));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]))
        );

        Assert.Equal(
            $"h7 has the name or address of the Node {name} ({address}), which the panel does not manage. "
                + $"Delete it first: kubectl delete node {name}",
            Assert.Single(e.Errors, f => f.Field == "workers").Message
        );
    }

    [Fact]
    public async Task PreviewAsync_AddHostWithTheNameOfOneThatReturned_SaysToCleanThatFirst()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with
        {
            NotCleaned = [new ClusterMember(Samples.HostId(8), "old7", "h7", "10.0.0.99", NodeRole.Worker)],
        };
        _bench.Api.Nodes.Add(new NodeState("h7", NodeRole.Worker, true, "v1.20.2", "10.0.0.99", null, false));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]))
        );

        Assert.Equal(
            "h7 has the name or address of the Node h7, whose host old7 left the cluster and came back. Clean old7 first.",
            Assert.Single(e.Errors).Message
        );
    }

    [Theory]
    [MemberData(nameof(Samples.NotReady), MemberType = typeof(Samples))]
    public async Task PreviewAsync_AddToAClusterThatIsNotReady_SaysWhatToDo(ClusterStatus status, string why)
    {
        _bench.Cluster.Status = status;

        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]))
        );

        Assert.Equal(why, e.Message);
    }
}
