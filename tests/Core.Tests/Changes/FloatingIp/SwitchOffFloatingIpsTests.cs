using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class SwitchOffFloatingIpsTests
{
    private static readonly SwitchOffFloatingIps OnH3 = new(Samples.ClusterId, [Samples.HostId(3)]);
    private readonly ClusterChangeBench _bench = new();

    public SwitchOffFloatingIpsTests() => _bench.Cluster.Spec = _bench.Cluster.Spec with { FloatingIp = Samples.FloatingIp };

    [Theory]
    [InlineData(true, "As soon as the running panel reaches master h3 again, it switches off")]
    [InlineData(false, "This panel knows master h3 only from a backup")]
    public async Task Plan_LeavesAMasterUncleaned_SaysWhatHappensAtItsReturn(bool isRecorded, string warning)
    {
        if (isRecorded)
        {
            await _bench.Clusters.SaveHostRecordAsync(Samples.ClusterId, Samples.HostId(3), "m", default, CancellationToken.None);
        }

        _bench.SwitchOff("h3");

        foreach (var change in LeavingH3())
        {
            var plan = await _bench.PlanAsync(change);
            Assert.Contains(warning, plan.Warning!.English, StringComparison.Ordinal);
            Assert.Equal(isRecorded, Assert.Single(plan.Spec.NotCleaned).SwitchesOffOnReturn);
        }
    }

    [Fact]
    public async Task Plan_HostHasLeftEarlier_DoesNotAllowItAfterwards()
    {
        await _bench.Clusters.SaveHostRecordAsync(Samples.ClusterId, Samples.HostId(3), "m", default, CancellationToken.None);
        LetH3Leave(Samples.PanelId);

        var plan = await _bench.PlanAsync(new ResetCluster(Samples.ClusterId, [Samples.HostId(3)]));

        Assert.False(Assert.Single(plan.Spec.NotCleaned).SwitchesOffOnReturn);
    }

    [Fact]
    public async Task Request_OwnHost_OnlySwitchesOff()
    {
        LetH3Leave(Samples.PanelId);

        var plan = await _bench.PlanAsync(OnH3);

        Assert.Equal(["switch-off-floating-ips"], plan.Stages.Select(s => s.Step));
        Assert.Equal(["h3"], plan.Spec.NotCleaned.Select(m => m.HostName));
    }

    [Fact]
    public async Task Request_HostOfAnotherPanel_NeedsAnAdministratorWhoAcceptsTheRisk()
    {
        LetH3Leave(Guid.NewGuid());

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(OnH3))).Risks);
        var accepted = OnH3 with { Accepted = [risk.Name] };
        Assert.Equal(["take-over-node", "switch-off-floating-ips"], (await _bench.PlanAsync(accepted)).Stages.Select(s => s.Step));

        _bench.Access.Role = Role.Operator;
        await Assert.ThrowsAsync<AccessDeniedException>(() => _bench.PlanAsync(accepted));
    }

    [Fact]
    public async Task Request_AMember_IsRefused()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(OnH3));

        Assert.Equal("hosts", Assert.Single(e.Errors).Field);
    }

    private static ClusterChange[] LeavingH3()
    {
        Guid[] h3 = [Samples.HostId(3)];
        return [new RemoveNodes(Samples.ClusterId, h3, [], h3, new()), new ResetCluster(Samples.ClusterId, h3)];
    }

    private void LetH3Leave(Guid panel)
    {
        var spec = _bench.Cluster.Spec;
        _bench.Cluster.Spec = LeavingMembers.Without(spec, [spec.Members[2]], [Samples.HostId(3)]);
        _bench.Etcd = $"owner {panel} {Samples.ClusterId}\nunit floating-ip\n";
    }
}
