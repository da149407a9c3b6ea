using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs the tests of parts, for health and for deployments, and reads their output.</summary>
internal static class PartTests
{
    private const int MaxLines = 40;
    private const int MaxLength = 400;

    private static readonly TimeSpan LongestTest = TimeSpan.FromMinutes(10);

    /// <summary>A script that starts the tests in the background, so that their time limits do not add up. Its caller waits.</summary>
    public static string Script(ClusterSpec spec, IEnumerable<(NodePart Part, ClusterMember Node)> tests)
    {
        var jobs = tests.Select(t =>
            ShellScript.Text("part-test", ("TEST", t.Part.Test(spec, t.Node)), ("PART", t.Part.Key), ("NODE", t.Node.NodeName))
        );
        return string.Join('\n', jobs.Prepend(ShellScript.Text("part-test-functions")));
    }

    /// <summary>The failures that a host reports. It can accuse only the nodes that it tests.</summary>
    /// <exception cref="FormatException">A text is invalid.</exception>
    public static IReadOnlyList<FailedPart> Parse(ClusterSpec spec, ClusterMember tester, ILookup<string, string> lines) =>
        [
            .. from line in lines["part"].Take(MaxLines)
            let words = HostAnswer.Text(CauseMessages.Cause, line, MaxLength).Split(' ', 4)
            where words.Length >= 3
            from part in AllParts.InOrder.Where(p => p.Key == words[0])
            from node in spec.Members.Where(m => m.NodeName == words[1])
            where part.Testers(spec, node).Any(t => t.HostId == tester.HostId)
            let fault = part.Explain(words[2], words.ElementAtOrDefault(3) ?? "")
            where fault is not null
            select new FailedPart(node, part, fault),
        ];

    public static PlannedCommand Plan(ClusterSpec spec, ClusterMember node, NodePart part)
    {
        var isOwn = part.Testers(spec, node).Contains(node);
        var sentence = isOwn ? NodePartMessages.Test(part.Name) : NodePartMessages.TestFromOutside(part.Name);
        return CommandOf(part).Plan(sentence, Script(spec, [(part, node)]) + "\nwait");
    }

    /// <summary>False if an earlier version of the panel, which did not know the part, has computed the plan.</summary>
    public static bool IsPlanned(StepContext context, NodePart part) => context.HasCommand(CommandOf(part));

    /// <summary>Tests a part of the step's target. The plan must contain <see cref="Plan"/>.</summary>
    /// <exception cref="HostException">No tester responds.</exception>
    public static async Task<IReadOnlyList<PartFault>> RunAsync(StepContext context, NodePart part)
    {
        var testers = part.Testers(context.Spec, context.Target).ToList();
        foreach (var tester in testers)
        {
            try
            {
                var result = await context.FetchAsync(CommandOf(part), tester);
                var failed = HostAnswer.Read(tester.HostName, part.Name, result.Redactor.Clean(result.Output), text =>
                    Parse(context.Spec, tester, HostAnswer.Lines(text))
                );
                return [.. failed.Select(f => f.Fault)];
            }
            catch (HostException e) when (tester != testers[^1])
            {
                await context.SayAsync(e.Reason);
            }
        }

        return [];
    }

    /// <summary>Repeats a test until it passes, or until the time is over. Returns its last faults.</summary>
    /// <param name="isRepair">True to leave out what fails on other nodes.</param>
    public static async Task<IReadOnlyList<PartFault>> WatchAsync(StepContext context, NodePart part, TimeSpan patience, bool isRepair)
    {
        var start = context.Time.GetTimestamp();
        IReadOnlyList<PartFault> faults = [];
        // The check ends the wait itself, because a failed test is a result.
        var wait = new Wait(NodePartMessages.PassesTest(part.Name), patience + LongestTest, NodePartMessages.NextIsDiagnosis);
        await context.UntilAsync(wait, async () =>
        {
            faults = [.. (await part.TestAsync(context)).Where(fault => !isRepair || IsOfTarget(context, part, fault))];
            return faults is [var first, ..] && context.Time.GetElapsedTime(start) < patience ? first.Text : null;
        });
        return faults;
    }

    private static bool IsOfTarget(StepContext context, NodePart part, PartFault fault) =>
        fault.OnNode is { } name ? name == context.Target.NodeName : part.IsOn(context.Spec, context.Target);

    private static ReadCommand CommandOf(NodePart part) => new($"test-{part.Key}");
}
