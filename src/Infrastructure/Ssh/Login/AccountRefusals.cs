using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Recognizes why a host refuses an account although its password or key is right. sshd, PAM, sudo and nologin use words of their own for
/// it, at different times: before the login ends, instead of running a command, or when sudo is called.
/// </summary>
internal static class AccountRefusals
{
    /// <summary>The cause and what to do, as the end of a sentence. Null if the output names no such cause.</summary>
    public static string? Find(SshLogin login, string output)
    {
        bool Contains(string words) => output.Contains(words, StringComparison.OrdinalIgnoreCase);
        var alsoHere = login.Kind == CredentialKind.Password ? ", then in the credential" : "";
        return output switch
        {
            _ when Contains("password has expired")
                    || Contains("password expired")
                    || Contains("password change required")
                    || Contains("required to change your password")
                    || Contains("password is expired")
                    || Contains("expired password") => $"the password has expired there; change it on the host{alsoHere}",
            _ when Contains("is your account locked") || Contains("account is locked") || Contains("account locked") =>
                "the account is locked there; unlock it on the host (faillock --reset, passwd -u)",
            _ when Contains("account has expired") || Contains("account expired") =>
                "the account has expired there; extend it on the host (chage -E)",
            _ when Contains("account is currently not available") =>
                "the account is disabled there: its login shell is nologin; set another one on the host (chsh)",
            _ => null,
        };
    }

    /// <summary>True if the host accepts no users for now, because it starts or shuts down (pam_nologin).</summary>
    public static bool AreTemporary(string output) => output.Contains("not permitted to log in", StringComparison.OrdinalIgnoreCase);
}
