using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Preflight;

/// <summary>Who may remove it. The script kills pods, also those of this machine, so it only runs on lab hosts.</summary>
public sealed class EarlierKubernetesTests
{
    private readonly FakeSessions _sessions = new();
    private readonly FakeAudit _audit = new();
    private readonly FakeAccess _access = new(Role.Operator);
    private readonly FakeClusterStore _clusters = new();

    public EarlierKubernetesTests() => _clusters.Add(Samples.Cluster());

    [Theory]
    [InlineData(null)]
    [InlineData("h8")]
    public async Task Removal_WithoutTheHostsName_RunsNothing(string? name)
    {
        await Assert.ThrowsAsync<InvalidInputException>(() => RemoveAsync(9, Facts(9), name));

        Assert.Empty(_sessions.Ran);
    }

    // The second is a member that was added to the inventory twice.
    [Theory]
    [InlineData(4)]
    [InlineData(9)]
    public async Task Removal_MemberOfACluster_IsRefusedAndAudited(int entry)
    {
        _access.Role = Role.Administrator;
        var facts = Facts(4) with { Owner = entry == 4 ? null : $"panel {Samples.ClusterId} writer" };

        var e = await Assert.ThrowsAsync<ConflictException>(() => RemoveAsync(entry, facts, $"h{entry}"));

        Assert.Equal("Fix.HostIsMember", e.Reason.Code);
        Assert.Empty(_sessions.Ran);
        Assert.StartsWith(AuditEntry.NotDone, Assert.Single(_audit.Entries).Result, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Removal_HostOfAnotherPanel_NeedsAnAdministrator()
    {
        await Assert.ThrowsAsync<AccessDeniedException>(() => RemoveAsync(9, Facts(9) with { Owner = "panel cluster writer" }, "h9"));

        Assert.Empty(_sessions.Ran);
    }

    [Fact]
    public async Task Removal_HostWithAPanel_IsNotOffered() =>
        await Assert.ThrowsAsync<ConflictException>(() =>
            RemoveAsync(9, Facts(9) with { Leftovers = [HostFactsScript.InstalledPanel] }, "h9")
        );

    [Fact]
    public async Task Removal_HostRefuses_NamesTheProcessAndIsAudited()
    {
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Result(FixRefusal.ControlPlaneRuns, "", "etcd (PID 7)\n"));

        var e = await Assert.ThrowsAsync<ConflictException>(() => RemoveAsync(9, Facts(9), "h9"));

        Assert.StartsWith("etcd (PID 7) runs on h9", e.Message, StringComparison.Ordinal);
        Assert.Contains("etcd (PID 7)", _audit.Entries[^1].Result, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", FixRefusal.OtherOwner, "")]
    [InlineData("panel earlier", FixRefusal.OtherOwner, "")]
    [InlineData("panel cluster", 0, "ran\n")]
    public async Task FinalCommand_ClaimedHost_RunsOnlyForTheExpectedOwner(string owner, int exitCode, string output)
    {
        using var box = new Sandbox();
        box.Folder.Write("var/lib/clusterpanel/lease", "panel cluster 7 writer\n");

        var result = await box.RunAsync(HostFixService.FinalCommand(new LeftoversCheck(), new("echo ran", ""), owner).Script);

        Assert.Equal((exitCode, output), (result.ExitCode, result.Output));
        Assert.True(File.Exists(box.Folder["var/lib/clusterpanel/lock"]));
    }

    [Fact]
    public async Task Ranges_NodeOfAPanel_AreReadFromItsScript()
    {
        using var box = new Sandbox();
        var spec = Samples.Spec();
        box.Folder.Write("usr/local/lib/clusterpanel/node-network", Core.Steps.InstallKubernetes.Network(spec, spec.Members[0]));

        var result = await box.RunAsync(ShellScript.Text("cluster-ranges", ("NO_ADDRESS", "none")) + "\necho $pod_cidr $service_cidr");

        Assert.Equal($"{spec.PodSubnet} {spec.ServiceSubnet}\n", result.Output);
    }

    private static HostFacts Facts(int number) => Samples.Facts(number) with { Leftovers = ["/etc/kubernetes/kubelet.conf"] };

    private Task RemoveAsync(int number, HostFacts facts, string? name)
    {
        var host = Samples.Host(number);
        host.Facts = facts;
        var service = new HostFixService(_access, new FakeHostStore(host), _clusters, _sessions, _audit);
        return service.FixAsync(host.Id, "leftovers", EarlierKubernetes.Removal(facts).Script, name, TestContext.Current.CancellationToken);
    }
}
