namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Firewall managers and SELinux. They stay on. Earlier versions of the panel disabled them while the host was a node. When such a host
/// leaves its cluster, they are enabled again.
/// </summary>
internal static class HostGuards
{
    /// <summary>
    /// A line for units that run a script of the panel with a shell. SELinux does not let systemd execute scripts outside of folders for
    /// programs, and confines the commands of such shells. It is ignored on hosts without SELinux or without this domain. With Debian's
    /// policy, which lacks it, the confined commands can do what the scripts need.
    /// </summary>
    public const string Unconfined = "SELinuxContext=-system_u:system_r:unconfined_service_t:s0";

    /// <summary>The name of AppArmor in the host's list.</summary>
    public const string AppArmor = "AppArmor";

    /// <summary>The name of RHEL's daemon that lets only trusted programs run.</summary>
    public const string Fapolicyd = "fapolicyd";

    /// <summary>True for a name that the host's list may contain.</summary>
    public static bool IsOne(string name) => IsFirewall(name) || name is "SELinux" or "SELinux at boot" or AppArmor or Fapolicyd;

    /// <summary>True for the name of a firewall manager.</summary>
    public static bool IsFirewall(string name) => name is "firewalld" or "firewalld at boot" or "ufw";

    /// <summary>
    /// A script that enables those named on standard input. It does not start those that were only enabled at boot.
    /// </summary>
    public static string TurnOn => ShellScript.Text("turn-guards-on");
}
