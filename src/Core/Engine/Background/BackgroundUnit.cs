using System.Globalization;
using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// A long command in a transient systemd unit. It survives a lost connection and a stopped panel, which finds it again by its name. Its
/// files are in <c>/var/lib/clusterpanel/run/NAME</c>: <c>boot</c> (the boot ID at its start), <c>script</c>, <c>input</c>, <c>out</c>,
/// <c>err</c>, and <c>code</c>, which appears when it ends. <c>out</c> and <c>err</c> contain the first <see cref="HeadBytes"/> of each
/// stream, <c>out.end</c> and <c>err.end</c> the last <see cref="EndBytes"/> of the rest. Works with systemd 219, which has neither
/// --collect nor --pipe.
/// </summary>
/// <param name="Name">Name of the unit without suffix. Unique for each deployment, stage, host, attempt and command.</param>
public sealed record BackgroundUnit(string Name)
{
    /// <summary>The maximum size of each stream in one result of <see cref="Follow"/>.</summary>
    public const int ChunkBytes = 128 * 1024;

    /// <summary>
    /// The number of bytes that the host keeps of each stream's beginning. Together with the ends, both streams need at most 64 MiB.
    /// </summary>
    public const int HeadBytes = 31 * 1024 * 1024;

    /// <summary>The number of bytes that the host keeps of the end of a longer stream.</summary>
    public const int EndBytes = 1024 * 1024;

    private string Directory => $"/var/lib/clusterpanel/run/{Name}";

    /// <summary>The unit for a command of a step on a host.</summary>
    public static BackgroundUnit For(Guid deployment, string stage, string host, int attempt, string command) =>
        new(
            string.Create(
                CultureInfo.InvariantCulture,
                $"clusterpanel-{deployment.ToString("N")[..12]}-{stage}-{Clean(host)}-{attempt}-{command}"
            )
        );

    /// <summary>The common prefix of all units of an attempt.</summary>
    public static string Prefix(Guid deployment, string stage, string host, int attempt) => For(deployment, stage, host, attempt, "").Name;

    /// <summary>
    /// A script that starts the unit, or does nothing if it was already started. Needs a <see cref="Fence"/>. The unit's own script needs
    /// one too, because it runs after this script has released the lock.
    /// </summary>
    public string Start(string guardedScript) =>
        ShellScript.Text(
            "start-detached",
            ("DIRECTORY", Directory),
            ("SCRIPT", guardedScript),
            ("HEAD_BYTES", HeadBytes),
            ("END_BYTES", EndBytes),
            ("UNIT", Name)
        );

    /// <summary>
    /// A script that prints the new output since the given offsets. Waits up to ten seconds for new output. Prints a line <c>STATE OUT ERR
    /// CODE</c>, then OUT bytes of standard output and ERR bytes of standard error. STATE is running, ended (CODE is the exit code, and the
    /// output is complete), more (the command has ended, but more output follows), rebooted, lost (the unit disappeared without an exit
    /// code) or absent.
    /// </summary>
    public string Follow(long output, long error) =>
        ShellScript.Text(
            "follow-detached",
            ("DIRECTORY", Directory),
            ("UNIT", Name),
            ("OUTPUT", output),
            ("ERROR", error),
            ("CHUNK_BYTES", ChunkBytes),
            ("NEXT_OUTPUT", output + 1),
            ("NEXT_ERROR", error + 1)
        );

    /// <summary>
    /// A script that prints the output after the first <see cref="HeadBytes"/>: a line <c>OUT OUTLINES ERR ERRLINES</c> with the number of
    /// bytes at each end and the number of lines after the beginning, then the ends.
    /// </summary>
    public string Ends() => ShellScript.Text("ends-of-detached", ("DIRECTORY", Directory));

    /// <summary>
    /// A script that stops the unit and waits for its end. Sends SIGTERM to all processes, and SIGKILL after ten seconds. Deletes the
    /// unit's standard input. Needs <see cref="Fence.Check"/>, because the unit itself holds the host's lock.
    /// </summary>
    public string Stop() => ShellScript.Text("stop-detached", ("UNIT", Name), ("DIRECTORY", Directory));

    /// <summary>A script that deletes the unit's files, so that the same name can be used again. Needs a <see cref="Fence"/>.</summary>
    public string Forget() => ShellScript.Text("forget-detached", ("UNIT", Name), ("DIRECTORY", Directory));

    /// <summary>A script that prints the names of an attempt's units, running or not, one per line.</summary>
    public static string ListStarted(string prefix) => ShellScript.Text("list-detached", ("PREFIX", prefix));

    // Hostnames contain letters, digits, dots and hyphens. A dot would look like the start of a suffix.
    private static string Clean(string host) => new StringBuilder(host).Replace('.', '_').ToString();
}
