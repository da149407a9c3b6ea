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
        var last = Last(login, output) ?? "there was no output";
        var sentence = output switch
        {
            _ when output.Split('\n').Contains(RootShell.NoSudo) =>
                $"{works} sudo is not installed there. Install sudo, or log in as root.",
            _ when AccountRefusals.Find(login, output) is { } cause => $"{works} {cause}.",
            _ when Contains("incorrect password")
                    || Contains("try again")
                    || Contains("no password was provided")
                    || Contains("incorrect authentication attempt")
                    || Contains("authentication required but not attempted") =>
                $"{works} sudo refused its password: correct the sudo password in credential \"{login.CredentialName}\".",
            _ when Contains("password is required") || Contains("authentication is required") || Contains("interaction is required") =>
                $"{works} sudo asks for a password, but none is stored: set the sudo password in credential \"{login.CredentialName}\".",
            _ when Contains("not in the sudoers")
                    || Contains("may not run sudo")
                    || Contains("not allowed to")
                    || Contains("I'm afraid I can't do that") =>
                $"{works} sudo does not allow {login.User} to run commands as root: {last}",
            _ when Contains("must have a tty") || Contains("no tty present") =>
                $"{works} sudo requires a terminal: remove requiretty for {login.User} from its sudoers file.",
            _ => $"{works} no command could be run as root: {last}",
        };
        return new HostAuthenticationException(login.HostName, sentence, loggedIn: true);
    }

    /// <summary>Explains that a login shell does not run the commands that it receives, or that there is none for this account.</summary>
    /// <param name="login">The login.</param>
    /// <param name="output">The output, or null if another shell is known to read the input.</param>
    public static HostAuthenticationException OtherProgram(SshLogin login, string? output)
    {
        if (output is not null && AccountRefusals.Find(login, output) is { } cause)
        {
            return new HostAuthenticationException(login.HostName, $"{Works(login)} {cause}.");
        }

        // The words of "ForceCommand internal-sftp". Other commands print what they like.
        if (output?.Contains("allows sftp connections only", StringComparison.Ordinal) == true)
        {
            return new HostAuthenticationException(
                login.HostName,
                $"{Works(login)} its SSH server allows only SFTP (ForceCommand in sshd_config), "
                    + $"so no secret was sent. Exempt {login.User} from it, or use another user.",
                loggedIn: true
            );
        }

        var action = output is null ? "starts another program" : "ends or starts another program";
        var quote = output is not null && Last(login, output) is { } last ? $" (its output: {last})" : "";
        return new HostAuthenticationException(
            login.HostName,
            $"{Works(login)} the login shell {action} instead of running commands, "
                + $"so no secret was sent{quote}. Look for exec in the startup files of {login.User} (.bashrc, .zshenv, config.fish) "
                + $"and keep it to interactive shells, or give {login.User} that shell with chsh."
                + (output is null ? "" : " ForceCommand in sshd_config and command= in authorized_keys have the same effect."),
            loggedIn: true
        );
    }

    private static string Works(SshLogin login) => $"The login of {login.User} on {login.HostName} works, but";

    private static string? Last(SshLogin login, string output)
    {
        var text = login.Redactor.Clean(output).AsSpan().Trim();
        var last = text[(text.LastIndexOf('\n') + 1)..].TrimStart();
        return last.IsEmpty ? null
            : last.Length <= MaxLineLength ? last.ToString()
            : $"{last[..MaxLineLength]}…";
    }
}
