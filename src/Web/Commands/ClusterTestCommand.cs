using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel doctor --test</c>: runs a test of the cluster, and prints its table.</summary>
internal static class ClusterTestCommand
{
    private const string Flag = "--test";
    private const string DailyFlag = "--daily-test";

    public static Option<bool> NewOption() =>
        Flags.Switch(Flag, "Instead, try new pods, names, pod traffic, a Service, the gateway and a join; exit with 1 if one fails");

    public static Option<string> NewDailyOption() =>
        Flags.New<string>(DailyFlag, "on|off", "Instead, switch the daily test of the cluster on or off").AcceptOnlyFromAmong("on", "off");

    /// <summary>Tests the cluster if the line has the flag, and otherwise runs the usual command.</summary>
    public static Func<Session, Task> Or(Func<Session, Task> usual) =>
        session =>
        {
            if (session.Line.GetValue<string>(DailyFlag) is { } daily)
            {
                return SwitchAsync(session, daily);
            }

            return session.Line.GetValue<bool>(Flag) ? RunAsync(session) : usual(session);
        };

    private static async Task SwitchAsync(Session session, string state)
    {
        var cluster = await session.ClusterAsync();
        await session.Api.PutAsync<DailyTestAnswer>($"/clusters/{cluster.Id}/test/daily", new DailyTestBody(state == "on"));
        Terminal.Print($"The daily test of {cluster.Name} is {state}.");
    }

    // The flag is the consent, because the test changes nothing that stays.
    private static async Task RunAsync(Session session)
    {
        if (session.Line.GetValue<string>("--bundle") is not null || session.Line.GetValue<string>("--what-if") is not null)
        {
            throw new CommandException($"{Flag} goes with neither --bundle nor --what-if. Run them one after the other.");
        }

        var (api, cluster) = (session.Api, await session.ClusterAsync());
        var path = $"/clusters/{cluster.Id}/test";
        var plan = await Terminal.WaitAsync(
            "Checking the cluster, and planning…",
            api.PostAsync<PlanAnswer>($"{path}?dryRun=true", new { })
        );
        (session with { Yes = true }).Approves(plan, plan.Warnings);
        var test = await api.PostAsync<DeploymentAnswer>(path, new { planHash = plan.Hash });
        api.Temporary?.WorkFor(test.ClusterId, test.Cluster);
        test = await Terminal.WaitAsync("Testing…", EndAsync(api, test));
        var results = await api.GetAsync<List<TestAnswer>>($"/deployments/{test.Id}/tests");
        Print(results);
        if (test.Status != DeploymentStatus.Succeeded)
        {
            var isExplained = results.Exists(r => r.Outcome == TestOutcome.Failed);
            throw new CommandException(isExplained ? "" : $"{test.Reason}", CommandException.Failed);
        }

        Terminal.Print($"No test has failed. It took {(test.EndedAt - test.StartedAt)?.TotalSeconds:0} s.", "green");
    }

    private static async Task<DeploymentAnswer> EndAsync(PanelClient api, DeploymentAnswer test)
    {
        while (!test.Finished)
        {
            await api.PauseAsync();
            test = await api.WatchAsync<DeploymentAnswer>($"/deployments/{test.Id}");
        }

        return test;
    }

    private static void Print(List<TestAnswer> results)
    {
        var columns = results.Select(r => r.Test.ToUpperInvariant()).Distinct().ToList();
        var rows = results
            .GroupBy(r => r.Node, r => WordOf(r.Outcome))
            .Select(row => (object?[])[row.Key, .. row, .. Enumerable.Repeat("", columns.Count - row.Count())]);
        Terminal.PrintTable(string.Join(' ', columns.Prepend("NODE")), rows);
        foreach (var same in results.Where(r => r.Why is not null).GroupBy(r => (r.Outcome, r.Test, r.Why), r => r.Node))
        {
            var color = same.Key.Outcome == TestOutcome.Failed ? "red" : null;
            Terminal.Print($"{same.Key.Test} on {string.Join(", ", same)}: {same.Key.Why}", color);
        }
    }

    private static string WordOf(TestOutcome outcome) =>
        outcome switch
        {
            TestOutcome.Passed => "passed",
            TestOutcome.Failed => "FAILED",
            TestOutcome.NotTested => "not tested",
            _ => "-",
        };
}
