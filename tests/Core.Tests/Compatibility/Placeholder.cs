using System.Collections.Concurrent;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Compatibility;

/// <summary>The commands that converted plans get. They touch nothing, so tests run them instead of assuming their answers.</summary>
internal static class Placeholder
{
    private static readonly ConcurrentDictionary<string, CommandResult> Results = new();

    public static bool Is(PlannedCommand command) => command.Sentence == CompatibilityMessages.CommandSkipped(command.Key);

    // Synchronous, because virtual time would pass in the meantime.
    public static CommandResult Run(PlannedCommand command) => Results.GetOrAdd(command.Script, Run);

    private static CommandResult Run(string script)
    {
        using var shell = Tool.Start("/bin/sh", ["-ec", $"exec < /dev/null; {script}"]);
        shell.WaitForExit();
        return FakeSessions.Result(shell.ExitCode, shell.StandardOutput.ReadToEnd(), shell.StandardError.ReadToEnd());
    }
}
