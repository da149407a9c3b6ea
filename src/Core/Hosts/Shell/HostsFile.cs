namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Scripts for the panel's lines in <c>/etc/hosts</c>. They are between two marks at the end of the file. Other lines that give their names
/// other addresses are set aside while the host is a node, and the rest of the file stays unchanged. <see cref="Wanted"/> contains the
/// required lines. A systemd unit restores them after cloud-init, an editor or a configuration tool has rewritten <c>/etc/hosts</c>, even
/// if the panel is not running.
/// </summary>
public static class HostsFile
{
    /// <summary>The file with the required lines.</summary>
    public const string Wanted = "/etc/clusterpanel/hosts";

    /// <summary>The script that restores the lines.</summary>
    public const string KeeperPath = "/usr/local/lib/clusterpanel/hosts";

    /// <summary>The unit that runs the script: at boot before kubelet, and when <see cref="PathUnit"/> detects a change.</summary>
    public const string Unit = "clusterpanel-hosts.service";

    /// <summary>The unit that detects changes of <c>/etc/hosts</c>.</summary>
    public const string PathUnit = "clusterpanel-hosts.path";

    /// <summary>
    /// Text of <see cref="Unit"/>. It runs after cloud-init, which can rewrite the file at boot, and whose unit has another name since
    /// version 24.3. Before systemd 230, the setting for its limit had this name and place. Later versions still accept them.
    /// </summary>
    public const string UnitText = $"""
        [Unit]
        Description=ClusterPanel: keeps its lines in /etc/hosts
        After=local-fs.target cloud-init.service cloud-init-network.service
        Before=kubelet.service

        [Service]
        Type=oneshot
        StartLimitInterval=0
        ExecStart=/bin/sh {KeeperPath}
        {HostGuards.Unconfined}

        [Install]
        WantedBy=multi-user.target

        """;

    /// <summary>Text of <see cref="PathUnit"/>.</summary>
    public const string PathUnitText = """
        [Unit]
        Description=ClusterPanel: sees when /etc/hosts is changed

        [Path]
        PathChanged=/etc/hosts

        [Install]
        WantedBy=multi-user.target

        """;

    /// <summary>The script of <see cref="Unit"/>.</summary>
    public static string Keeper { get; } = Merging("hosts-keeper");

    /// <summary>A script that replaces the lines between the marks.</summary>
    /// <param name="lines">Lines in the format of hosts(5). The shell expands variables in them.</param>
    public static string Write(IEnumerable<string> lines) =>
        ShellScript.Text("write-hosts-lines", ("WANTED", Wanted), ("LINES", string.Join('\n', lines)), ("MERGE", Merge));

    // The keeper can write at the same time.
    private static readonly string Merge = Merging("merge-hosts-lines");

    /// <summary>
    /// A script that changes the address of a name in the hosts files of pods with <c>hostNetwork</c>. kubelet copies the host's file only
    /// when such a pod starts. The script writes in place, because the containers mount the file itself. It prints a line for
    /// each file that it has changed.
    /// </summary>
    /// <param name="address">The new address.</param>
    public static string InPods(string address, string name) =>
        ShellScript.Text("hosts-lines-in-pods", ("NAME", name), ("ADDRESS", address));

    private static string Merging(string script) => ShellScript.Text(script, ("READ", Read), ("OTHERS", Others), ("ORIGINAL", Original));

    /// <summary>A command that prints the lines between the marks.</summary>
    public const string Read =
        "awk '/^# clusterpanel begin/ { ours = 1; n = 0; next } "
        + "/^# clusterpanel end/ { for (i = 0; i < n && ours; i++) print line[i]; ours = 0 } { line[n++] = $0 }' /etc/hosts";

    /// <summary>
    /// A command that prints all other lines. It omits a mark whose counterpart is missing, but keeps the lines after it.
    /// </summary>
    public const string Others =
        "awk '{ line[NR] = $0 } /^# clusterpanel begin/ { ours[NR]; begin = NR } "
        + "/^# clusterpanel end/ { for (i = begin ? begin : NR; i <= NR; i++) ours[i]; begin = 0 } "
        + "END { for (i = 1; i <= NR; i++) if (!(i in ours)) print line[i] }' /etc/hosts";

    /// <summary>A command that prints all other lines as their owners wrote them, including those that are set aside.</summary>
    public static string Original => ShellScript.Text("original-hosts-lines", ("OTHERS", Others));
}
