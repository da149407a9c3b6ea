using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>Logins that a host refuses because of its rules for accounts.</summary>
[Collection(SshTests.Name)]
public sealed class SshAccountTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Open_WrongPasswordAtALimitOfOneTry_IsNotTakenForAnotherService()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("MaxAuthTries 1");
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(lab.UserByPassword(null, "wrong"), lab.HostKey()), Token)
        );

        Assert.Contains("check user name and password", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_PasswordHasExpired_SaysSo()
    {
        lab.RequireUser("NOPASSWD: ALL");
        using var sessions = lab.Sessions();
        Command.Run("chage", "-d", "0", lab.User);
        try
        {
            var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
                sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(null), lab.HostKey()), Token)
            );

            Assert.Equal(
                $"The login of {lab.User} on tested works, but the password has expired there; "
                    + "change it on the host, then in the credential.",
                e.Message
            );
        }
        finally
        {
            Command.Run("chage", "-d", "2020-01-01", lab.User);
        }
    }

    [Fact]
    public async Task Open_AccountHasExpired_SaysSoAfterOneTry()
    {
        lab.RequireUser("NOPASSWD: ALL");
        Assert.SkipUnless(File.Exists("/etc/pam.d/sshd"), "needs PAM");
        using var server = await lab.StartServerAsync("UsePAM yes");
        using var sessions = lab.Sessions();
        Command.Run("chage", "-E", "2020-01-01", lab.User);
        try
        {
            var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
                sessions.OpenAsync(server.Host(lab.UserByPassword(null), lab.HostKey()), Token)
            );

            Assert.Equal(
                $"tested refused the login of {lab.User}: the account has expired there; extend it on the host (chage -E).",
                e.Message
            );
        }
        finally
        {
            Command.Run("chage", "-E", "-1", lab.User);
        }
    }
}
