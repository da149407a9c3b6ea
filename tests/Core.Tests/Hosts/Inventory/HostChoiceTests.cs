using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostChoiceTests
{
    private static readonly IReadOnlyList<Host> Inventory = [.. Enumerable.Range(1, 5).Select(Samples.Host)];

    [Theory]
    [InlineData("10.0.0.12", "h2", "")]
    [InlineData("h3, 10.0.0.12", "h3 h2", "")]
    [InlineData("10.0.0.13-10.0.0.16", "h3 h4 h5", "10.0.0.16")]
    [InlineData("10.0.0.11-12;H1\nh9", "h1 h2", "h9")]
    [InlineData("h[2-3]", "h2 h3", "")]
    [InlineData("\uff48\uff11\uff0c10.0.0.12\u3001h3\u00a0h4", "h1 h2 h3 h4", "")]
    public void Find_NamesAddressesAndRanges_AreFound(string text, string found, string unknown)
    {
        var (hosts, others) = HostChoice.Find(text, Inventory);

        Assert.Equal(found, string.Join(' ', hosts.Select(h => h.Name)));
        Assert.Equal(unknown, string.Join(' ', others));
    }

    [Theory]
    [InlineData(null, "Enter addresses, ranges or names: 10.0.0.11, 10.0.0.21-10.0.0.25, web1.")]
    [InlineData(" , ", "Enter addresses, ranges or names: 10.0.0.11, 10.0.0.21-10.0.0.25, web1.")]
    [InlineData("10.0.0.9-10.0.0.1", "The range \"10.0.0.9-10.0.0.1\" ends before it starts.")]
    [InlineData("10.0.0.1-10.0.7.207 10.0.0.1-2", "At most 2000 hosts can be selected at once.")]
    [InlineData("10.0.0.1-5\0", "A name or address contains invisible characters. Enter it again.")]
    [InlineData("10.0.0.0-10.1.0.0", "The range \"10.0.0.0-10.1.0.0\" has 65537 addresses; the limit is 2000.")]
    public void Find_NothingOrAnInvalidRange_IsReported(string? text, string message)
    {
        var error = Assert.Single(Assert.Throws<InvalidInputException>(() => HostChoice.Find(text, Inventory)).Errors);

        Assert.Equal(("addresses", message), (error.Field, error.Message));
    }
}
