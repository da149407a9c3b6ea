using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class SetNodeLabelsTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public void RunAsync_SomethingDiffers_ChangesAndChecksAgain()
    {
        var bench = Bench().On("h1", "labels", "not yet as requested: disk=ssd", "right");

        bench.Run();

        Assert.Equal(["h1 api-ready", "h1 labels", "h1 set-labels", "h1 labels"], bench.Did);
    }

    [Fact]
    public void RunAsync_UpToDate_ChangesNothing()
    {
        var bench = Bench().On("h1", "labels", "right");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void RunAsync_ChangeHasNoEffect_FailsAndSaysWhatIsMissing() =>
        Assert.Equal(["not yet as requested: disk=ssd"], Bench().On("h1", "labels", "not yet as requested: disk=ssd").RunFails().LastLines);

    // The sample sets disk=ssd and gpu=true:NoSchedule, and removes old and spot:NoExecute.
    [Theory]
    [InlineData("disk=ssd,zone=a", "gpu:NoSchedule=true,", "right")]
    [InlineData("disk=ssd,older=1", "spot:NoSchedule=,gpu:NoSchedule=true,", "right")]
    [InlineData("zone=a", "gpu:NoSchedule=true,", "not yet as requested: disk=ssd ")]
    [InlineData("disk=ssd2", "gpu:NoSchedule=true,", "not yet as requested: disk=ssd ")]
    [InlineData("disk=ssd,old=1", "gpu:NoSchedule=true,", "not yet as requested: old- ")]
    [InlineData("disk=ssd", "gpu:NoSchedule=false,", "not yet as requested: gpu:NoSchedule=true ")]
    [InlineData("disk=ssd", "gpu:NoSchedule=true,spot:NoExecute=x,", "not yet as requested: spot:NoExecute- ")]
    [InlineData("<none>", "", "not yet as requested: disk=ssd gpu:NoSchedule=true ")]
    public async Task Check_LabelsAndTaintsOfANode_PrintsWhatDiffers(string labels, string taints, string expected)
    {
        Node(labels, taints);

        var result = await _box.RunPlannedAsync("node-labels", "h4", "labels");

        Assert.Equal((0, expected + "\n"), (result.ExitCode, result.Output));
    }

    [Theory]
    [InlineData("spot:NoExecute gpu:NoSchedule ", true)]
    [InlineData("spot:NoSchedule ", false)]
    public async Task Set_TaintIsAlreadyGone_IsNotRemovedAgain(string taints, bool removes)
    {
        Node("disk=ssd", taints);

        var result = await _box.RunPlannedAsync("node-labels", "h4", "set-labels");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        string[] expected = ["label --overwrite node h4 disk=ssd old-", "taint --overwrite node h4 gpu=true:NoSchedule"];
        Assert.Equal(removes ? [.. expected, "taint node h4 spot:NoExecute-"] : expected, File.ReadAllLines(_box.Folder["calls"]));
    }

    private static StepBench Bench() => new StepBench("node-labels", "h4").On("h1", "api-ready", "");

    // kubectl that prints the labels in its table, and the taints with a template.
    private void Node(string labels, string taints) =>
        _box.Folder.Program(
            "kubectl",
            $$"""
            shift 3
            case "$*" in
              get*--show-labels*) echo "h4   Ready   <none>   3d   v1.20.2   {{labels}}" ;;
              get*) printf %s '{{taints}}' ;;
              *) echo "$*" >> {{_box.Folder.Path}}/calls ;;
            esac
            """
        );
}
