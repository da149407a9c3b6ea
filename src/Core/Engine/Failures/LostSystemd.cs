using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Recognizes commands that failed because systemd ended under them, as it does when its host goes down.</summary>
internal static partial class LostSystemd
{
    /// <summary>True if systemctl has reported that.</summary>
    public static bool IsCauseOf(HostException e) => e is CommandFailedException { LastLines: var lines } && lines.Any(Error().IsMatch);

    [GeneratedRegex(
        @"\A(Reload daemon failed|Failed to (reload|start|stop|restart|enable|disable) \S+): "
            + @"(Connection reset by peer|Transport endpoint is not connected)\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Error();
}
