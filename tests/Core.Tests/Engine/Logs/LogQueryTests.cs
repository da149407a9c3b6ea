using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class LogQueryTests
{
    [Fact]
    public void Check_WidestQuery_IsAccepted() =>
        Assert.Empty(
            new LogQuery(long.MaxValue, LogQuery.MaxLines)
            {
                Host = "h1",
                Stage = "claim-host",
                Search = new string('x', 200),
            }.Check()
        );

    [Theory]
    [InlineData(-1, 1, "x", "after")]
    [InlineData(0, 0, "x", "take")]
    [InlineData(0, LogQuery.MaxLines + 1, "x", "take")]
    [InlineData(0, 1, "a\0b", "host stage search")]
    [InlineData(0, 1, "a\u202eb", "host stage search")]
    public void Check_InvalidPart_IsNamed(long after, int take, string text, string fields) =>
        Assert.Equal(
            fields,
            string.Join(
                ' ',
                new LogQuery(after, take)
                {
                    Host = text,
                    Stage = text,
                    Search = text,
                }
                    .Check()
                    .Select(e => e.Field)
            )
        );
}
