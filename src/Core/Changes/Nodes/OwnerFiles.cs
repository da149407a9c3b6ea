using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the owner's files in Kubernetes' folders on the hosts that a plan cleans.</summary>
internal static class OwnerFiles
{
    private const int MostNamed = 50;
    private const int LongestPath = 300;

    public static string Script(bool rejoins) => ShellScript.Text("owner-files", ("REJOINS", rejoins ? "yes" : "''"));

    /// <summary>A warning that names these files, or null if there are none.</summary>
    public static async Task<Message?> WarningAsync(Plan plan, MemberReader reader, CancellationToken cancellationToken)
    {
        var cleaned = plan.Stages.Where(s => s.Effect == StageEffect.CleansHost).SelectMany(s => s.Hosts).Select(h => h.Member);
        var carrying = plan.Stages.Where(s => s.Step == new SetOwnerFilesAside().Key).ToList();
        var hosts = await reader.RunAsync(
            cleaned,
            OwnerFilesMessages.ListOwnerFiles,
            host => Script(carrying.Exists(s => s.Includes(host))),
            Parse,
            cancellationToken
        );
        var unread = hosts.Where(h => h.Answer is null).Select(h => h.Member).ToList();
        return ChangesMessages.Together([
            .. Sentences("deleted", OwnerFilesMessages.OwnerFilesDeleted),
            .. Sentences("restored", OwnerFilesMessages.OwnerFilesRestored),
            unread.Count > 0 ? OwnerFilesMessages.OwnerFilesUnknown(unread) : null,
        ]);

        // Hosts with the same files share a sentence.
        IEnumerable<Message> Sentences(string fate, Func<IEnumerable<ClusterMember>, Message, Message> sentence) =>
            hosts
                .Where(h => h.Answer?.Contains(fate) == true)
                .Select(h => (h.Member, Files: Name([.. h.Answer![fate]])))
                .GroupBy(h => h.Files.English)
                .Select(same => sentence(same.Select(h => h.Member), same.First().Files));
    }

    private static ILookup<string, string> Parse(ClusterMember host, CommandResult result) =>
        result.Succeeded
            ? HostAnswer.Read(host.HostName, OwnerFilesMessages.ListOwnerFiles, result.Redactor.Clean(result.Output), HostAnswer.Lines)
            : throw new CommandFailedException(host.HostName, OwnerFilesMessages.ListOwnerFiles, result.ExitCode, result.LastLines(5));

    // An odd name must not hide the other files.
    private static Message Name(IReadOnlyList<string> files)
    {
        var named = string.Join(", ", files.Take(MostNamed).Select(f => f.Length <= LongestPath && InputText.IsPlain(f) ? f : "?"));
        return files.Count > MostNamed ? OwnerFilesMessages.MoreOwnerFiles(named, files.Count - MostNamed) : named;
    }
}
