using ClusterPanel.Balancer;

namespace ClusterPanel.Core.Tests.LoadBalancing;

public sealed class ResponseTimesTests
{
    private readonly ResponseTimes _times = new(new TimeLimits(Round: 200, Overdue: 150, Response: 900, Silence: 2500, Connection: 0));

    [Theory]
    [InlineData(5, 150)]
    [InlineData(300, 600)]
    [InlineData(800, 900)]
    public void Limit_MasterAlwaysTakesThatLong_IsTwiceAsLongWithinTheLimits(int usual, int limit)
    {
        _times.Add(usual);
        _times.Add(usual);

        Assert.Equal(limit, _times.Limit);
    }

    [Fact]
    public void Limit_AfterOneSlowResponse_ReturnsSlowly()
    {
        _times.Add(400);

        var limits = new List<int>();
        for (var i = 0; i < 200; i++)
        {
            _times.Add(5);
            limits.Add(_times.Limit);
        }

        Assert.InRange(limits[69], 390, 410);
        Assert.Equal(150, limits[^1]);
    }
}
