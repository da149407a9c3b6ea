using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Feeds;

namespace ClusterPanel.Web.Tests.Feeds;

public sealed class FoldedLogTests
{
    [Fact]
    public void Lines_KubeadmRetriesWhileAnotherHostWorks_AreOneWithTheirCount()
    {
        var log = Fold(
            null,
            ("h2", Retry("19.787179", 9)),
            ("h4", "Pulled"),
            ("h2", Retry("20.28425", 10)),
            ("h2", Retry("21.363033", 11))
        );

        Assert.Equal([(1L, 3), (2L, 1)], log.Lines.Select(l => (l.Sequence, log.CountOf(l))));
    }

    [Theory]
    [InlineData("h1", "member 1 is healthy", "member 2 is healthy")]
    [InlineData("h2", "done", "done")]
    public void Lines_WithOtherResultsOrOfOtherHosts_AllStay(string secondHost, string first, string second) =>
        Assert.Equal(2, Fold(null, ("h1", first), (secondHost, second)).Lines.Count);

    [Fact]
    public void Lines_LinkLeadsToARepetition_ShowIt() =>
        Assert.Equal([1L, 3L], Fold(3, ("h1", "a"), ("h1", "a"), ("h1", "a"), ("h1", "a")).Lines.Select(l => l.Sequence));

    private static string Retry(string second, int attempt) =>
        $$"""{"ts":"2027-01-05T08:52:{{second}}Z","target":"etcd-endpoints://0xc00079e000","attempt":{{attempt}},"error":"not in sync"}""";

    private static FoldedLog Fold(long? marked, params (string Host, string Text)[] lines) =>
        new([.. lines.Select((l, i) => new LogLine(i + 1, DateTimeOffset.UnixEpoch, "join", l.Host, LineSource.Error, l.Text))], marked);
}
