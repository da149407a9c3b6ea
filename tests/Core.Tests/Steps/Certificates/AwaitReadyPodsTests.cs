namespace ClusterPanel.Core.Tests.Steps;

public sealed class AwaitReadyPodsTests
{
    [Theory]
    [InlineData("", 15, 25)]
    [InlineData("shop/web,shop/web,shop/web,", 16, 60)]
    [InlineData("shop/broken", 90, 110)]
    public void RunAsync_PodsAfterKubeletsRestart_WaitsOnlyWhileTheyMayReturn(string answers, int least, int most)
    {
        var bench = new StepBench("await-ready-pods", "h1").On("h2", "api-ready", "").On("h2", "unready", answers.Split(','));

        bench.Run();

        Assert.InRange(bench.Seconds, least, most);
    }
}
