using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Tests.Api;

public sealed class PreflightReportTests
{
    [Fact]
    public void Report_HostCanBeFixed_ListsTheCommandsAndWhatCanBeUndone()
    {
        var result = Check("runtime").Found("containerd without CRI").Fails("Change it.") with
        {
            Commands = [new HostFix("change", "restore", "Reconfigure it"), new HostFix("move", "return", "Replace it")],
        };
        var row = new Core.Preflight.PreflightRow(Guid.Empty, "h1", [result]) { Fixed = [Check("files")] };

        var answer = Assert.Single(Web.Api.Contracts.PreflightReport.Of(new Core.Preflight.PreflightReport([row])).Rows);

        Assert.Equal([new FixAnswer("change", "Reconfigure it"), new FixAnswer("move", "Replace it")], answer.Results[0].Commands);
        Assert.Equal(["Files"], answer.Fixed);
        Assert.Equal(["files"], answer.FixedKeys);
    }

    // The manual's script runs the first of the commands for every failed check.
    [Fact]
    public void Report_FixIsFinalOrNeedsAnInput_IsNotAmongTheCommands()
    {
        var result = Check("interfaces").Found("cni0").Fails("Delete it.") with
        {
            Commands = [new HostFix("delete", ""), new HostFix("set", "restore") { Input = FixInput.Nameserver, Suggestion = "10.0.0.2" }],
        };

        var answer = Web.Api.Contracts.PreflightReport.Of(new Core.Preflight.PreflightReport([new(Guid.Empty, "h1", [result])]));

        Assert.Empty(answer.Rows[0].Results[0].Commands);
        Assert.Equal(
            [new FixToConfirm("delete", null, null, true), new FixToConfirm("set", "nameserver", "10.0.0.2", false)],
            answer.Rows[0].Results[0].CommandsToConfirm
        );
    }

    [Fact]
    public void Report_Warnings_NameCheckAndHostWithoutTheMeasuredValue()
    {
        Core.Checks.Finding[] results =
        [
            Check("clock").Found("1.2 s behind").Warns("Set up time synchronization."),
            Check("swap").Skipped("not checked") with
            {
                Verdict = Core.Checks.Verdict.Warning,
            },
            Check("runtime").Found("containerd 1.7.24") with
            {
                Fix = "The deployment uses it.",
            },
        ];

        var report = new Core.Preflight.PreflightReport([new(Guid.Empty, "h1", results)]);

        Assert.Equal(["Clock of h1: Set up time synchronization."], Web.Api.Contracts.PreflightReport.Of(report).Warnings);
    }

    private static Core.Checks.Check Check(string key) => Core.Preflight.PreflightChecks.All.Single(c => c.Key == key);
}
