using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class SpreadDnsPodsTests
{
    private const string Settled = "2 3/2 3/2 ,kubernetes.io/os=linux";
    private const string First = "a|h1|True|||x| ";

    [Theory]
    [InlineData("spread", "failover")]
    [InlineData("crowded h1 a,starting,crowded h2 b,starting,spread", "failover move")]
    [InlineData("single,starting,replaced,single", "failover move")]
    [InlineData("crowded h1 a", "failover move move")]
    [InlineData("confined", "")]
    [InlineData("absent", "")]
    public void RunAsync_Placement_ChangesOnlyWhatHelps(string placements, string changes)
    {
        var bench = Bench(placements.Split(','));

        bench.Run();

        Assert.Equal(changes, string.Join(' ', bench.Changes.Select(c => c.Split(' ')[1])));
    }

    [Fact]
    public void RunAsync_PodDoesNotStart_EndsNoOther()
    {
        var bench = Bench("starting b h2 CrashLoopBackOff");

        Assert.Contains("b h2 CrashLoopBackOff", Assert.ThrowsAny<Exception>(bench.Run).Message, StringComparison.Ordinal);
        Assert.Empty(bench.Changes);
    }

    [Theory]
    [InlineData(Settled, "True", First + "b|h2|True|||x|", "spread")]
    [InlineData(Settled, "True", First + "b|h1|True|||x|", "crowded h1 b")]
    [InlineData(Settled, "Unknown", First + "b|h1|True|||x|", "confined")]
    [InlineData(Settled, "True", First + "b|h1|True|||x| c|h2|True||now|x|", "starting c Terminating")]
    [InlineData(Settled, "True", First + "b|h1|True|||x| c|dead|False||now|x|", "crowded h1 b")]
    [InlineData(Settled, "True", First + "b|h2|False|ErrImagePull||x|", "starting b h2 ErrImagePull")]
    [InlineData(Settled, "True", First + "b|||Unschedulable||x|", "single")]
    [InlineData(Settled, "True", First + "b|dead|False|||x|", "single")]
    [InlineData(Settled, "True", First, "starting")]
    [InlineData("2 4/2 3/2", "True", First + "b|h2|True|||x|", "starting")]
    [InlineData("1 4/1 4/1", "True", First + "b|h2|True||||true", "replaced")]
    [InlineData("1 4/1 4/1", "True", "a|||Unschedulable||x| b|h2|True||||true", "starting a  Unschedulable")]
    [InlineData("", "True", "", "absent")]
    public async Task Placement_Pods_AreJudged(string deployment, string secondNode, string pods, string expected)
    {
        using var box = Box(deployment, pods, secondNode);

        Assert.Equal(expected, (await box.RunPlannedAsync("spread-dns", "h4", "placement")).Output.Trim());
    }

    [Theory]
    [InlineData("2 RollingUpdate a:NoSchedule affinity ", "not-ready unreachable")]
    [InlineData("2 RollingUpdate node.kubernetes.io/unreachable:NoExecute ", "not-ready podAntiAffinity")]
    [InlineData("1 RollingUpdate a:NoSchedule affinity ", "spare not-ready unreachable")]
    [InlineData("1 RollingUpdate :NoExecute affinity ", "")]
    public async Task Failover_OwnersSettings_Stay(string deployment, string added)
    {
        using var box = Box(deployment, First, "True");

        var output = (await box.RunPlannedAsync("spread-dns", "h4", "failover")).Output;

        string[] all = ["spare", "not-ready", "unreachable", "podAntiAffinity"];
        Assert.Equal(added, string.Join(' ', all.Where(output.Contains)));
    }

    private static StepBench Bench(params string[] placements) =>
        new StepBench("spread-dns", "h4").On("h1", "api-ready", "").On("h1", "placement", placements);

    private static Sandbox Box(string deployment, string pods, string secondNode)
    {
        var box = new Sandbox();
        box.Folder.Program(
            "kubectl",
            $"""
            case $* in
              *'get deployment'*) echo '{deployment}' ;;
              *'get nodes'*) echo h1=True; echo h2={secondNode} ;;
              *'get pods'*) echo '{pods}' | tr ' ' '\n' ;;
              *) echo "$*" ;;
            esac
            """
        );
        return box;
    }
}
