using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Tests.Api;

public sealed class PreflightReportTests
{
    [Fact]
    public void Report_HostCanBeFixed_ListsTheCommandsAndWhatCanBeUndone()
    {
        var result = new Core.Preflight.CheckResult(Core.Checks.Verdict.Failed, "containerd without CRI", "Change it.")
        {
            Commands = [new HostFix("change", "restore", "Reconfigure it"), new HostFix("move", "return", "Replace it")],
        };
        var row = new Core.Preflight.PreflightRow(Guid.Empty, "h1", [result]) { Fixes = ["Files"] };

        var answer = Assert.Single(Web.Api.Contracts.PreflightReport.Of(new Core.Preflight.PreflightReport(["Runtime"], [row])).Rows);

        Assert.Equal([new FixAnswer("change", "Reconfigure it"), new FixAnswer("move", "Replace it")], answer.Results[0].Commands);
        Assert.Equal(["Files"], answer.Fixed);
    }

    [Fact]
    public void Report_Warnings_NameCheckAndHostWithoutTheMeasuredValue()
    {
        Core.Preflight.CheckResult[] results =
        [
            new(Core.Checks.Verdict.Warning, "1.2 s behind", "Set up time synchronization."),
            new(Core.Checks.Verdict.Warning, "not checked"),
            new(Core.Checks.Verdict.Ok, "containerd 1.7.24", "The deployment uses it."),
        ];

        var report = new Core.Preflight.PreflightReport(["Clock", "Swap", "Runtime"], [new(Guid.Empty, "h1", results)]);

        Assert.Equal(["Clock of h1: Set up time synchronization."], Web.Api.Contracts.PreflightReport.Of(report).Warnings);
    }
}
