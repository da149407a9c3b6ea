using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Explains why the user of a successful login cannot become root. sudo-rs, which Ubuntu installs since 25.10, has words of its own.
/// </summary>
internal static class SudoRefusals
{
    // Lists show it, and a long output may be a single line.
    private const int MaxLineLength = 300;

    /// <summary>Explains the output of sudo or the login shell.</summary>
    public static HostAuthenticationException Explain(SshLogin login, string output)
    {
        var works = Works(login);
        bool Contains(string words) => output.Contains(words, StringComparison.OrdinalIgnoreCase);
        var last = Last(login, output) ?? SshMessages.NoOutput;
        var sentence = output switch
        {
            _ when output.Split('\n').Contains(RootShell.NoSudo) => SshMessages.SudoMissing(works),
            _ when AccountRefusals.Find(login, output) is { } cause => works + " " + cause + ".",
            _ when Contains("incorrect password")
                    || Contains("try again")
                    || Contains("no password was provided")
                    || Contains("incorrect authentication attempt")
                    || Contains("authentication required but not attempted") => SshMessages.SudoPasswordWrong(works, login.CredentialName),
            _ when Contains("password is required") || Contains("authentication is required") || Contains("interaction is required") =>
                SshMessages.SudoPasswordMissing(works, login.CredentialName),
            _ when Contains("not in the sudoers")
                    || Contains("may not run sudo")
                    || Contains("not allowed to")
                    || Contains("I'm afraid I can't do that") => SshMessages.SudoForbidden(works, login.User, last),
            _ when Contains("must have a tty") || Contains("no tty present") => SshMessages.SudoNeedsTerminal(works, login.User),
            _ => SshMessages.NoRootAccess(works, last),
        };
        return new HostAuthenticationException(login.HostName, sentence, loggedIn: true);
    }

    /// <summary>Explains that a login shell does not run the commands that it receives, or that there is none for this account.</summary>
    /// <param name="output">The output, or null if another shell is known to read the input.</param>
    public static HostAuthenticationException OtherProgram(SshLogin login, string? output)
    {
        if (output is not null && AccountRefusals.Find(login, output) is { } cause)
        {
            return new HostAuthenticationException(login.HostName, Works(login) + " " + cause + ".");
        }

        // The words of "ForceCommand internal-sftp". Other commands print what they like.
        if (output?.Contains("allows sftp connections only", StringComparison.Ordinal) == true)
        {
            return new HostAuthenticationException(login.HostName, SshMessages.OnlySftp(Works(login), login.User), loggedIn: true);
        }

        var action = output is null ? SshMessages.ShellStartsProgram : SshMessages.ShellEnds;
        var quote = output is not null && Last(login, output) is { } last ? SshMessages.ShellOutput(last) : "";
        return new HostAuthenticationException(
            login.HostName,
            SshMessages.ShellRunsNoCommands(Works(login), action, quote, login.User, output is null ? "" : SshMessages.ForcedCommand),
            loggedIn: true
        );
    }

    private static Message Works(SshLogin login) => SshMessages.LoginWorks(login.User, login.HostName);

    private static string? Last(SshLogin login, string output)
    {
        var text = login.Redactor.Clean(output).AsSpan().Trim();
        var last = text[(text.LastIndexOf('\n') + 1)..].TrimStart();
        return last.IsEmpty ? null
            : last.Length <= MaxLineLength ? last.ToString()
            : $"{last[..MaxLineLength]}…";
    }
}
