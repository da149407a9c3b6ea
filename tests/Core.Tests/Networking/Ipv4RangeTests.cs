using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Tests.Networking;

public sealed class Ipv4RangeTests
{
    [Theory]
    [InlineData("10.0.0.200-10.0.1.3", "10.0.0.200-10.0.1.3")]
    [InlineData("10.0.0.208/28", "10.0.0.208-10.0.0.223")]
    [InlineData("10.0.0.7", "10.0.0.7-10.0.0.7")]
    [InlineData("0.0.0.0/0", "0.0.0.0-255.255.255.255")]
    [InlineData("10.0.0.209/28", null)]
    [InlineData("10.0.0.9-10.0.0.8", null)]
    [InlineData("10.0.0.200-220", null)]
    [InlineData("10.0.0.1-10.0.0.2-10.0.0.3", null)]
    [InlineData("fd00::1", null)]
    [InlineData("", null)]
    public void Parse_Text_IsItsRangeOrNull(string text, string? range) => Assert.Equal(range, Ipv4Range.Parse(text)?.ToString());

    [Fact]
    public void Networks_AnyRange_CoverExactlyItsAddresses()
    {
        var random = new Random(112);
        for (var run = 0; run < 500; run++)
        {
            var first = run == 0 ? 0 : (uint)random.NextInt64(uint.MaxValue);
            var range = new Ipv4Range(first, (uint)Math.Min(uint.MaxValue, first + random.NextInt64(1L << random.Next(34))));

            var parts = range.Networks().Select(Ipv4Range.Of).ToList();

            Assert.Equal((range.First, range.Last), (parts[0].First, parts[^1].Last));
            Assert.Equal(parts.SkipLast(1).Select(p => p.Last + 1), parts.Skip(1).Select(p => p.First));
            Assert.Equal(range, Ipv4Range.Parse(range.ToString()));
        }
    }
}
