using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Collects journals and container states that help users to understand a failure.</summary>
internal static class EvidenceScript
{
    private const string Mark = "clusterpanel-evidence ";

    // The script keeps to these limits, but a host's output may not.
    private const int MaxParts = 16;
    private const int MaxTitleLength = 100;

    /// <summary>The script. It prints one limited section for each source. If a source fails, the others follow nevertheless.</summary>
    /// <param name="age">Time since the start of the attempt. The host subtracts it from its own clock, which can differ.</param>
    public static string Text(TimeSpan age) => ShellScript.Text("evidence", ("AGE", (long)Math.Max(0, age.TotalSeconds) + 1));

    /// <summary>Runs the script. It never throws for a host's failure, because that would hide the original one.</summary>
    public static async Task<IReadOnlyList<Evidence>> CollectAsync(
        DeploymentRun run,
        ClusterMember member,
        Attempt attempt,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var session = await run.Sessions.GetAsync(member.HostId, member.HostName, cancellationToken);
            var script = Text(run.Time.GetUtcNow() - attempt.StartedAt);
            var result = await session.RunAsync(
                new HostCommand(EngineMessages.CollectEvidence, script, TimeSpan.FromSeconds(60)),
                cancellationToken
            );
            return Read(run.Log.Redactor.Clean(result.Output));
        }
        catch (HostException e)
        {
            return [new Evidence(EngineMessages.EvidenceNotCollected, e.Message)];
        }
    }

    /// <summary>Parses the output of <see cref="Text(TimeSpan)"/>. Ignores everything else.</summary>
    public static IReadOnlyList<Evidence> Read(string output) =>
        [
            .. output
                .Split(Mark, MaxParts + 1, StringSplitOptions.RemoveEmptyEntries)
                .Take(MaxParts)
                .Select(p => p.Split('\n', 2))
                .Where(p => p.Length == 2 && p[1].Trim().Length > 0)
                .Select(p => new Evidence(
                    EngineMessages.EvidenceTitle(Cut(p[0].Trim(), MaxTitleLength)),
                    Cut(p[1].TrimEnd(), CommandResult.MaxShown)
                )),
        ];

    private static string Cut(string text, int max) => text.Length <= max ? text : text[..max] + "…";
}
