using ClusterPanel.Infrastructure.Ssh;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

public sealed class UploadPaceTests
{
    [Theory]
    [InlineData(64, false)] // in a minute; one chunk
    [InlineData(900, false)]
    [InlineData(2000, true)]
    public void Sent_SameAmountEveryMinute_ContinuesOnlyAboveTheLeastRate(int kibibytes, bool continues)
    {
        var time = new FakeTimeProvider();
        using var pace = new UploadPace(TimeSpan.FromMinutes(2), time);

        for (var minute = 0; minute < 60; minute++)
        {
            time.Advance(TimeSpan.FromSeconds(59));
            pace.Sent(kibibytes * 1024);
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(continues, !pace.Token.IsCancellationRequested);
    }
}
