using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class TransferForecastTests
{
    private const long Size = 300_000_000;
    private const long SlowBytesPerSecond = 750_000;
    private const long FastBytesPerSecond = 100_000_000;

    [Theory]
    [InlineData(3, "h2 h3", "At 12.0 Mbit/s, the transfers to all hosts need about 7 min more.")]
    [InlineData(6, "h1 h2 h3 h4 h5 h6", "At 12.0 Mbit/s, the transfers to all hosts need about 20 min more.")]
    [InlineData(9, "h1", "At 6.0 Mbit/s, the transfers to all hosts need about 7 min more.")]
    public void Upload_TakesOverFiveMinutes_SaysOnceHowLongAndWhatIsFaster(int hosts, string slow, string forecast)
    {
        var bench = Send(hosts, slow, Size);

        var line = Assert.Single(bench.Store.Log, l => l.Text.Contains("Mbit/s", StringComparison.Ordinal));
        Assert.StartsWith(forecast, line.Text, StringComparison.Ordinal);
        Assert.EndsWith(TransferMessages.FasterWaysForPackage.English, line.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Upload_SlowButUnderFiveMinutes_SaysNothingOfIt() =>
        Assert.DoesNotContain(Send(2, "h1 h2", 200_000_000).Store.Log, l => l.Text.Contains("Mbit/s", StringComparison.Ordinal));

    // Two hosts at once. Buffers take the first 4 MB at once.
    private static GroupsBench Send(int hosts, string slow, long size)
    {
        var plan = new PlanBuilder(Samples.Input());
        plan.SendPackageTo(Enumerable.Range(1, hosts).Select(n => Samples.Member(n, NodeRole.Worker))).AtOnce(2);
        var bench = new GroupsBench(plan.Build("Send"));
        bench.Sessions.DuringUpload = async (host, progress) =>
        {
            var rate = slow.Contains(host.Name, StringComparison.Ordinal) ? SlowBytesPerSecond : FastBytesPerSecond;
            for (var sent = 4_000_000L; sent < size; sent += 5 * rate)
            {
                progress!.Report(new UploadProgress(sent, size));
                await Task.Delay(TimeSpan.FromSeconds(5), bench.Time);
            }

            progress!.Report(new UploadProgress(size, size));
        };
        UploadFile[] files = [new("/local", "/remote", size, "")];
        bench.Run((_, context) => context.UploadAsync(new UploadCommand("send-pieces"), files, TransferMessages.FasterWaysForPackage));
        return bench;
    }
}
