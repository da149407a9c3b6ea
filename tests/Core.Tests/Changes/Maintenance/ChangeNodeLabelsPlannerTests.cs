using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ChangeNodeLabelsPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_LabelAndTaint_AreSetOnTheNodesAndKeptWithThem()
    {
        var preview = await _bench.PreviewAsync(Change("disk=ssd,gpu=true:NoSchedule", 4, 5));

        var plan = preview.Plan;
        var stage = Assert.Single(plan.Stages);
        var script = stage.Hosts[0].Commands.Single(c => c.Key == "set-labels").Script;
        Assert.Equal("Change labels and taints of workers h4, h5 of cluster blue", plan.Title);
        Assert.Equal(["h4", "h5"], stage.Hosts.Select(h => h.Member.HostName));
        Assert.Contains(" label --overwrite node h4 disk=ssd\n", script, StringComparison.Ordinal);
        Assert.EndsWith(" taint --overwrite node h4 gpu=true:NoSchedule", script, StringComparison.Ordinal);
        Assert.Equal(
            [null, null, null, "disk=ssd gpu=true:NoSchedule", "disk=ssd gpu=true:NoSchedule"],
            plan.Spec.Members.Select(m => m.Labels)
        );
        Assert.Empty(preview.Warnings);
        Assert.Empty(preview.ClaimedAddresses);
    }

    [Fact]
    public async Task PreviewAsync_OtherLabelsWereSetBefore_ChangesOnlyTheRequestedOnes()
    {
        Label(4, "zone=a");

        var plan = await _bench.PlanAsync(Change("disk=ssd", 4));

        Assert.DoesNotContain(
            "zone",
            Assert.Single(plan.Stages).Hosts[0].Commands.Single(c => c.Key == "set-labels").Script,
            StringComparison.Ordinal
        );
        Assert.Equal("zone=a disk=ssd", plan.Spec.Members[3].Labels);
    }

    [Fact]
    public async Task PreviewAsync_MoreLabelsThanANewNodeCanGet_IsRefused()
    {
        Label(4, string.Join(' ', Enumerable.Range(1, 50).Select(i => $"l{i}=")));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Change("disk=ssd", 4)));

        Assert.Equal("labels", Assert.Single(e.Errors).Field);
        Assert.NotNull(await _bench.PlanAsync(Change("disk=ssd l1-", 4)));
    }

    [Theory]
    [InlineData("", 4, "labels")]
    [InlineData("disk", 4, "labels")]
    [InlineData("disk=ssd", 7, "hosts")]
    public async Task PreviewAsync_InvalidInput_NamesTheField(string labels, int host, string field)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Change(labels, host)));

        Assert.Equal(field, Assert.Single(e.Errors).Field);
    }

    [Theory]
    [MemberData(nameof(Samples.NotReady), MemberType = typeof(Samples))]
    public async Task PreviewAsync_ClusterIsNotReady_SaysWhatToDo(ClusterStatus status, string why)
    {
        _bench.Cluster.Status = status;

        Assert.Equal(why, (await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(Change("disk=ssd", 4)))).Message);
    }

    [Fact]
    public async Task PreviewAsync_AddNodesWithLabels_RegistersWorkersWithTheirTaints()
    {
        var plan = await _bench.PlanAsync(
            new AddNodes(Samples.ClusterId, [Samples.HostId(6)], [Samples.HostId(7)])
            {
                Labels = new Dictionary<Guid, string>
                {
                    [Samples.HostId(6)] = "zone=a:NoExecute",
                    [Samples.HostId(7)] = "disk=ssd gpu=true:NoSchedule",
                },
            }
        );

        var keys = plan.Stages.Select(s => s.Key).ToList();
        var join = plan.Stages.Single(s => s.Key == "join-worker").Hosts[0].Commands.Single(c => c.Key == "join").Script;
        var master = plan.Stages.Single(s => s.Key == "join-control-plane").Hosts[0].Commands.Single(c => c.Key == "join").Script;
        Assert.InRange(keys.IndexOf("node-labels"), keys.IndexOf("join-worker"), keys.IndexOf("verify-node"));
        Assert.InRange(keys.IndexOf("labels-of-masters"), keys.IndexOf("join-control-plane"), keys.IndexOf("verify-masters"));
        Assert.Contains(
            """
              taints:
                - key: "gpu"
                  value: "true"
                  effect: "NoSchedule"
            """,
            join,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("taints:", master, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PreviewAsync_AddNodesWithInvalidLabels_NamesTheHost()
    {
        var change = new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)])
        {
            Labels = new Dictionary<Guid, string> { [Samples.HostId(7)] = "gpu" },
        };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change));

        var error = Assert.Single(e.Errors);
        Assert.Equal("labels", error.Field);
        Assert.StartsWith("Labels and taints of h7: \"gpu\" is neither", error.Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PreviewAsync_ReplacedMasterHasLabels_GivesThemToTheNewOne()
    {
        Label(2, "zone=a");

        var plan = await _bench.PlanAsync(
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), false, new DrainOptions())
        );

        Assert.Equal("zone=a", plan.Spec.Members.Single(m => m.HostName == "h6").Labels);
    }

    private static ChangeNodeLabels Change(string labels, params int[] hosts) =>
        new(Samples.ClusterId, [.. hosts.Select(Samples.HostId)], labels);

    private void Label(int host, string labels) =>
        _bench.Cluster.Spec = _bench.Cluster.Spec with
        {
            Members = [.. _bench.Cluster.Spec.Members.Select(m => m.HostId == Samples.HostId(host) ? m with { Labels = labels } : m)],
        };
}
