using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Recognizes why a host refuses an account although its password or key is right. sshd, PAM, sudo and nologin use words of their own for
/// it, at different times: before the login ends, instead of running a command, or when sudo is called.
/// </summary>
internal static class AccountRefusals
{
    /// <summary>The cause and what to do, as the end of a sentence. Null if the output names no such cause.</summary>
    public static Message? Find(SshLogin login, string output)
    {
        bool Contains(string words) => output.Contains(words, StringComparison.OrdinalIgnoreCase);
        var alsoHere = login.Kind == CredentialKind.Password ? SshMessages.AlsoInCredential : "";
        return output switch
        {
            _ when Contains("password has expired")
                    || Contains("password expired")
                    || Contains("password change required")
                    || Contains("required to change your password")
                    || Contains("password is expired")
                    || Contains("expired password") => SshMessages.PasswordExpired(alsoHere),
            _ when Contains("is your account locked") || Contains("account is locked") || Contains("account locked") =>
                SshMessages.AccountLocked,
            _ when Contains("account has expired") || Contains("account expired") => SshMessages.AccountExpired,
            _ when Contains("account is currently not available") => SshMessages.AccountDisabled,
            _ => null,
        };
    }

    /// <summary>True if the host accepts no users for now, because it starts or shuts down (pam_nologin).</summary>
    public static bool AreTemporary(string output) => output.Contains("not permitted to log in", StringComparison.OrdinalIgnoreCase);
}
