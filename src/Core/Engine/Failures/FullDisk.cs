using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Checks hosts for full disks after a failure.</summary>
internal static class FullDisk
{
    // Less than 1 MiB free where a step, kubeadm or a container writes. Output seldom mentions it, because it could not be written either.
    public static string Script => ShellScript.Text("full-disks");

    // The script checks ten paths.
    private const int MaxDisks = 10;
    private const int MaxPathLength = 255;

    /// <summary>
    /// A sentence that names the target's full disks. Null if there are none, or if the target does not respond or its output is invalid.
    /// </summary>
    public static async Task<Message?> FindAsync(AttemptScope scope, CancellationToken cancellationToken)
    {
        try
        {
            var session = await scope.SessionAsync(scope.Target, cancellationToken);
            var result = await session.RunAsync(
                new HostCommand(EngineMessages.CheckFullDisks, Script, TimeSpan.FromSeconds(20)),
                cancellationToken
            );
            var disks = HostAnswer.Read(scope.Target.HostName, EngineMessages.FullDisks, result.Output, Parse);
            return disks.Count > 0 ? EngineMessages.DisksFull(disks) : null;
        }
        catch (HostException)
        {
            return null;
        }
    }

    private static IReadOnlyList<string> Parse(string output) =>
        HostAnswer.List(
            EngineMessages.FullDisksItems,
            output
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(d => HostAnswer.Text(EngineMessages.FullDisksPath, d, MaxPathLength)),
            MaxDisks
        );
}
