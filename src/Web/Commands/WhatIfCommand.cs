using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel doctor --what-if NODE</c>, and the same report below a plan.</summary>
internal static class WhatIfCommand
{
    private const string Flag = "--what-if";

    // The plan must not scroll out of sight.
    private const int MaxBelowAPlan = 20;

    public static Option<string> NewOption() =>
        Flags.New<string>(Flag, "NODE", "Instead, print what the loss of this node would cost; exit with 1 unless everything survives");

    /// <summary>Prints the report if the line has the flag, and otherwise runs the usual command.</summary>
    public static Func<Session, Task> Or(Func<Session, Task> usual) =>
        session => session.Line.GetValue<string>(Flag) is { } node ? RunAsync(session, node) : usual(session);

    public static void Print(WhatIfAnswer report, int max = MaxBelowAPlan)
    {
        Terminal.Print($"{report.Premise}:", "bold");
        foreach (var part in Parts(report))
        {
            Terminal.Print($"  {part.Text}", part.Outcome == WhatIfOutcome.Survives ? null : "yellow");
            foreach (var (kind, space, name, nodes, volume) in part.Affected.Take(max))
            {
                Terminal.Print($"    {kind} {space}/{name}{(volume is null ? "" : $": {volume}")} ({string.Join(", ", nodes)})");
            }

            if (part.Omitted + Math.Max(0, part.Affected.Count - max) is > 0 and var more)
            {
                Terminal.Print($"    and {more} more");
            }
        }
    }

    private static async Task RunAsync(Session session, string node)
    {
        if (session.Line.GetValue<string>("--bundle") is not null)
        {
            throw new CommandException($"{Flag} saves no bundle. Run doctor --bundle by itself.");
        }

        var cluster = await session.ClusterAsync();
        var member = cluster.Members.FirstOrDefault(m => node == m.NodeName || node == m.Address)
            ?? cluster.Members.FirstOrDefault(m => node == m.HostName || Terminal.Hosts.InInventory(node) == m.HostName)
            ?? throw new CommandException($"{Flag}: Cluster {cluster.Name} has no node '{node}'. List them with: clusterpanel get nodes");
        var report = await Terminal.WaitAsync(
            "Reading the cluster's pods and volumes…",
            session.Api.GetAsync<WhatIfAnswer>($"/clusters/{cluster.Id}/nodes/{member.HostId}/what-if")
        );
        Print(report, int.MaxValue);
        if (Parts(report).Any(p => p.Outcome != WhatIfOutcome.Survives))
        {
            throw new CommandException("", CommandException.Failed);
        }
    }

    private static WhatIfPart[] Parts(WhatIfAnswer report) => [report.Quorum, report.Dns, report.Workloads, report.Volumes];
}
