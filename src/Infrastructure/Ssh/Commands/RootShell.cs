using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Runs a script as root. A small fixed reader receives it on standard input, because every user of the host can read command lines, and
/// neither the script nor a secret may appear there.
/// </summary>
internal static class RootShell
{
    /// <summary>The line before the script.</summary>
    public const string Begin = "clusterpanel-begin";

    /// <summary>The line after the script. The command's own input follows.</summary>
    public const string End = "clusterpanel-end";

    /// <summary>The line that the reader prints before it runs the complete script.</summary>
    public const string Started = "clusterpanel-started";

    /// <summary>Exit code of the reader if the script is incomplete.</summary>
    public const int Incomplete = 125;

    /// <summary>The line that the first command of a connection prints before <see cref="Started"/> if the user is root.</summary>
    public const string IsRoot = "clusterpanel-root";

    /// <summary>The error of the first command if sudo is not installed.</summary>
    public const string NoSudo = "clusterpanel-no-sudo";

    // Without cached tickets, so that what the first command finds out stays valid.
    private const string Sudo = "sudo -k -n -- ";
    private const string SudoWithPassword = "sudo -k -S -p \"\" -- ";

    // If sudo did not ask for the password, it is among the lines before Begin and must not run as a command.
    private const string SkipToBegin = "while IFS= read -r l && [ \"$l\" != " + Begin + " ]; do :; done; ";

    // - Without End, the connection was lost during the transfer. An incomplete script must never run.
    // - "read" reads a pipe byte by byte, so the script finds everything after End on its standard input.
    // - IFS ends with a line feed, which a command line for tcsh cannot contain. Old shells take another IFS from the environment.
    private const string Reader =
        "sh -c '[ \"${#IFS}\" = 3 ] || exit 125; n=\"${IFS#??}\"; "
        + SkipToBegin
        + "s=; while IFS= read -r l && [ \"$l\" != "
        + End
        + " ]; do s=\"$s$l$n\"; done; "
        + "[ \"$l\" = "
        + End
        + " ] || exit 125; "
        + "echo "
        + Started
        + "; eval \"$s\"'";

    // Up to this number of bytes, "read" is faster than starting "cat".
    private const int ShortScript = 1024;

    // The reader for a long script without input. "cat" reads it in large blocks, because byte by byte, long scripts cost the host more CPU
    // time than most of them need.
    private const string ReaderWithoutInput =
        "sh -c '"
        + SkipToBegin
        + "s=\"$(cat)\"; case \"$s\" in *\"${IFS#??}\""
        + End
        + ") ;; *) exit 125 ;; esac; "
        + "echo "
        + Started
        + "; eval \"${s%"
        + End
        + "}\"'";

    // The line "Uid:" has the real and the effective user ID. The shell reads it faster than the host starts "id". The panel recognizes the
    // English errors of sudo.
    private const string FindRoot =
        "while read -r k r e l; do [ \"$k\" = Uid: ] && break; done </proc/self/status; if [ \"$e\" = 0 ]; then echo "
        + IsRoot
        + "; exec \"$@\"; fi; "
        + "command -v sudo >/dev/null 2>&1 || { echo "
        + NoSudo
        + " >&2; exit 1; }; "
        + "LC_ALL=C; export LC_ALL; ";

    // After a wrong password, sudo would take the next lines of the input for passwords, and many hosts lock the account after three. So
    // it first gets the password alone. Every user can read command lines, but printf is a part of the shell.
    private const string TryPassword =
        "unset p; IFS= read -r p; e=$(printf \"%s\\n\" \"$p\" | " + SudoWithPassword + "true 2>&1) || { echo \"$e\" >&2; exit 1; }; ";

    /// <summary>
    /// Prints the two halves of a value as one, skips the line that <see cref="InputGate.Pass"/> sends first, runs its other arguments and
    /// reads the rest of the input. If a command ended earlier, its channel would close while input is still being sent, and sshd would
    /// close the whole connection. sudo may also end early.
    /// </summary>
    /// <param name="hasInput">False if the script has no input. Then there is usually no rest, and no program starts for it.</param>
    public static string Announcing(bool hasInput) =>
        "sh -c 'echo \"$1$2\"; shift 2; read -r l; \"$@\"; r=$?; " + (hasInput ? "" : "read -r l && ") + "cat >/dev/null; exit $r' sh ";

    /// <summary>The command line that runs a script as root.</summary>
    /// <param name="access">How the user becomes root.</param>
    /// <param name="hasPassword">True if there is a password for sudo.</param>
    /// <param name="hasInput">True if input for the script may follow it.</param>
    /// <param name="length">The length of the <see cref="Preamble"/>.</param>
    public static string CommandLine(RootAccess access, bool hasPassword, bool hasInput, int length)
    {
        var reader = hasInput || length <= ShortScript ? Reader : ReaderWithoutInput;
        return access switch
        {
            RootAccess.Login => reader,
            RootAccess.Sudo => Sudo + reader,
            RootAccess.SudoWithPassword => SudoWithPassword + reader,
            _ => $"sh -c '{FindRoot}{(hasPassword ? TryPassword : "")}exec {(hasPassword ? SudoWithPassword : Sudo)}\"$@\"' sh {reader}",
        };
    }

    /// <summary>The standard input before the command's own input.</summary>
    /// <exception cref="ArgumentException">The script contains one of the marker lines.</exception>
    public static byte[] Preamble(RootAccess access, string? sudoPassword, string script)
    {
        var text = script.Replace("\r\n", "\n", StringComparison.Ordinal);
        if (text.Split('\n').Any(l => l is Begin or End))
        {
            throw new ArgumentException($"A script must not contain the line {Begin} or {End}.", nameof(script));
        }

        if (text.Contains('\0'))
        {
            throw new ArgumentException("A script must not contain a NUL character.", nameof(script));
        }

        var password = access switch
        {
            // Once for TryPassword, and once for the command itself. The reader skips what nobody has asked for.
            RootAccess.Unknown when !string.IsNullOrEmpty(sudoPassword) => $"{sudoPassword}\n{sudoPassword}\n",
            RootAccess.SudoWithPassword => sudoPassword + "\n",
            _ => "",
        };
        const string Environment = $"{ShellText.WithoutProxy}\n{ShellText.WithTools}";
        return Encoding.UTF8.GetBytes($"{password}{Begin}\n{Environment}\n{text}{(text.EndsWith('\n') ? "" : "\n")}{End}\n");
    }

    /// <summary>Quotes text for a POSIX shell.</summary>
    public static string Quote(string text) => "'" + text.Replace("'", "'\\''", StringComparison.Ordinal) + "'";
}
