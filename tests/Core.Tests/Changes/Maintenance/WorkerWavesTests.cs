using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class WorkerWavesTests
{
    private static readonly IReadOnlyList<ClusterMember> Changed =
    [
        .. Enumerable.Range(1, 8).Select(n => Samples.Member(n, NodeRole.Worker)),
    ];

    // Nodes 9 and 10 are not changed. "!" is a node that is not Ready, and "-" one that is cordoned.
    [Theory]
    [InlineData(2, null, "", 2, 2, 0)]
    [InlineData(2, 5, "", 2, 5, 3)]
    [InlineData(5, 3, "", 3, 3, 0)]
    [InlineData(2, null, "8-", 2, 3, 0)]
    [InlineData(2, null, "8!", 2, 2, 0)]
    [InlineData(2, null, "9!", 1, 2, 0)]
    [InlineData(2, 4, "8- 9! 10-", 1, 4, 0)]
    [InlineData(2, 6, "8- 9! 10-", 2, 6, 1)]
    public void Plan_UnavailableNodes_LeaveLessForTheWave(
        int workersAtOnce,
        int? maxUnavailable,
        string unavailable,
        int atOnce,
        int most,
        int mostFailed
    ) =>
        Assert.Equal(
            new WorkerWave(atOnce, most, mostFailed),
            WorkerWaves.Plan(Changed, Nodes(unavailable), workersAtOnce, maxUnavailable)
        );

    [Theory]
    [InlineData(1, null, "9!")]
    [InlineData(1, 1, "8-")]
    [InlineData(5, 2, "8- 9-")]
    public void Plan_TooManyAreUnavailableAlready_NamesThem(int workersAtOnce, int? maxUnavailable, string unavailable)
    {
        var e = Assert.Throws<InvalidInputException>(() => WorkerWaves.Plan(Changed, Nodes(unavailable), workersAtOnce, maxUnavailable));

        Assert.Equal("maxUnavailable", Assert.Single(e.Errors).Field);
        Assert.All(unavailable.Split(' '), n => Assert.Contains($"h{n[..^1]}", e.Message, StringComparison.Ordinal));
    }

    private static List<NodeState> Nodes(string unavailable)
    {
        var states = unavailable.Split(' ');
        return
        [
            .. Enumerable
                .Range(1, 10)
                .Select(n => new NodeState(
                    $"h{n}",
                    NodeRole.Worker,
                    !states.Contains($"{n}!"),
                    "v1.20.2",
                    $"10.0.0.{10 + n}",
                    null,
                    !states.Contains($"{n}-")
                )),
        ];
    }
}
