using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>The exit codes with which the script of a fix refuses. Its last line names the obstacle.</summary>
internal static class FixRefusal
{
    public const int OtherOwner = 80;
    public const int ControlPlaneRuns = 81;
    public const int NodeRuns = 82;
    public const int StillLoops = 84;

    /// <summary>Why the script has refused, or null if it has not.</summary>
    public static Message? Of(Host host, CommandResult result)
    {
        var obstacle = string.Concat((result with { Output = "" }).LastLines(1));
        return result.ExitCode switch
        {
            OtherOwner => FixMessages.OtherOwner(host),
            ControlPlaneRuns => FixMessages.ControlPlaneRuns(host, obstacle),
            NodeRuns => FixMessages.NodeRuns(host, obstacle),
            StillMounted.ExitCode => FixMessages.StillMounted(host, StillMounted.PathIn([obstacle])),
            StillLoops => FixMessages.StillLoops(host, obstacle),
            _ => null,
        };
    }
}
