using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Recognizes commands that failed because a master's own API server or etcd was away. A new kubelet restarts both, and a single master has
/// no other one to ask.
/// </summary>
internal static partial class LostApi
{
    /// <summary>True if that was kubectl's last word. Not for a background command, whose result a retry would only read again.</summary>
    public static bool IsCauseOf(HostException e, IEnumerable<PlannedCommand> commands) =>
        e is CommandFailedException { LastLines: [.., var last] } failed
        && Error().IsMatch(last)
        && commands.Any(c => c.Key == failed.CommandKey && c.Kind != CommandKind.Background);

    [GeneratedRegex(
        """
            \A(The\ connection\ to\ .*\ was\ refused
            |Unable\ to\ connect\ .*(timeout|deadline|EOF|reset)
            |Error\ .*etcdserver:\ (request\ timed|leader)
            |Error\ from\ server\ \(Timeout\)
            |[Ee]rror.*Client\.Timeout\ exceeded)
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Error();
}
