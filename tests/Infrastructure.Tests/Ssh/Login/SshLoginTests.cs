using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

[Collection(SshTests.Name)]
public sealed class SshLoginTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Open_KeyNotApproved_NeverConnects()
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        using var sessions = lab.Sessions();
        var host = lab.Root();
        (host.Port, host.TrustedKey) = (proxy.Port, null);

        await Assert.ThrowsAsync<HostKeyNotTrustedException>(() => sessions.OpenAsync(host, Token));

        Assert.Equal(0, proxy.Connections);
    }

    [Fact]
    public async Task Open_KeyChanged_StopsBeforeTheLogin()
    {
        lab.Require();
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions();
        var host = server.Host(lab.UserByPassword(null), new HostKey("ssh-ed25519", "SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"));

        var e = await Assert.ThrowsAsync<HostKeyChangedException>(() => sessions.OpenAsync(host, Token));

        Assert.Equal(lab.HostKey(), e.Seen);
        Assert.Equal(host.TrustedKey, e.Trusted);
        Assert.DoesNotContain(lab.User, server.Log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("rsa")]
    [InlineData("ecdsa")]
    [InlineData("ed25519")]
    public async Task Open_OneKeyOfTheHostIsApproved_RequestsThatKey(string type)
    {
        lab.Require();
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(lab.Server.Host(lab.RootByKey(), lab.HostKey(type)), Token);

        Assert.True((await session.RunAsync(SshLab.Script("true"), Token)).Succeeded);
    }

    [Fact]
    public async Task ReadHostKey_Server_MatchesSshKeygen()
    {
        lab.Require();
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions();

        var key = await sessions.ReadHostKeyAsync(server.Host(Guid.Empty, null), Token);

        Assert.Equal("ssh-ed25519", key.Algorithm);
        Assert.Contains(key.Fingerprint, Command.Run("ssh-keygen", "-l", "-f", $"{lab.Keys}/host_ed25519.pub"), StringComparison.Ordinal);
        Assert.DoesNotContain("none", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_WrongPassword_SaysSoAndTriesOnce()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(lab.UserByPassword(null, "wrong"), lab.HostKey()), Token)
        );

        Assert.Equal(
            $"tested refused the login of {lab.User} with the password of credential \"{lab.User}'s login\": "
                + "check user name and password; the account may also be locked there, "
                + "or its sshd_config forbids this login (PermitRootLogin, PasswordAuthentication).",
            e.Message
        );
        await server.AssertLoggedAsync("Failed password");
        Assert.DoesNotContain("Failed keyboard-interactive", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_UnknownKey_SaysSo()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        var credential = lab.Credentials.Add(
            "root",
            CredentialKind.PrivateKey,
            new CredentialSecrets { PrivateKey = File.ReadAllText($"{lab.Keys}/host_rsa") }
        );

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(lab.Server.Host(credential, lab.HostKey()), Token)
        );

        Assert.Contains("authorized_keys", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_ServerRefusesEd25519AsInFipsMode_AdvisesAKeyThatWorks()
    {
        lab.Require();
        using var server = await lab.StartServerAsync(
            "PubkeyAcceptedAlgorithms ecdsa-sha2-nistp256",
            $"AuthorizedKeysFile {lab.Keys}/host_ed25519.pub {lab.Keys}/host_ecdsa.pub"
        );
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() => LogInAsync("ed25519"));
        await LogInAsync("ecdsa");

        Assert.Contains("ssh-keygen -t ecdsa", e.Message, StringComparison.Ordinal);

        Task LogInAsync(string type)
        {
            var secrets = new CredentialSecrets { PrivateKey = File.ReadAllText($"{lab.Keys}/host_{type}") };
            return sessions.OpenAsync(server.Host(lab.Credentials.Add("root", CredentialKind.PrivateKey, secrets), lab.HostKey()), Token);
        }
    }

    [Fact]
    public async Task Open_PasswordsForbidden_SaysSo()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("PasswordAuthentication no", "KbdInteractiveAuthentication no");
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(lab.UserByPassword(null), lab.HostKey()), Token)
        );

        Assert.Contains("does not accept a password", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_KeyboardInteractiveOnly_RespondsWithThePassword()
    {
        lab.RequireUser("NOPASSWD: ALL");
        Assert.SkipUnless(File.Exists("/etc/pam.d/sshd"), "needs PAM");
        using var server = await lab.StartServerAsync("UsePAM yes", "PasswordAuthentication no", "KbdInteractiveAuthentication yes");
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(server.Host(lab.UserByPassword(null), lab.HostKey()), Token);

        Assert.Equal("0\n", (await session.RunAsync(SshLab.Script("id -u"), Token)).Output);
        await server.AssertLoggedAsync("Accepted keyboard-interactive");
    }

    [Fact]
    public async Task Open_MoreAtOnceThanTheServerAccepts_AllSucceed()
    {
        lab.Require();
        using var server = await lab.StartServerAsync("MaxStartups 3:100:3");
        using var sessions = lab.Sessions();
        var credential = lab.RootByKey();

        var opened = await Task.WhenAll(
            Enumerable.Range(0, 12).Select(i => sessions.OpenAsync(server.Host(credential, lab.HostKey(), $"h{i}"), Token))
        );

        foreach (var session in opened)
        {
            await session.DisposeAsync();
        }

        await server.AssertLoggedAsync("Accepted publickey", 12);
    }

    [Fact]
    public async Task Open_EncryptedKey_IsOpenedWithItsPassphrase()
    {
        lab.Require();
        using var sessions = lab.Sessions();
        var file = Path.Combine(lab.Keys, "encrypted");
        File.Copy($"{lab.Keys}/client", file, overwrite: true);
        Command.Run("chmod", "600", file);
        Command.Run("ssh-keygen", "-q", "-p", "-P", "", "-N", "open sesame", "-f", file);
        var credential = lab.Credentials.Add(
            "root",
            CredentialKind.PrivateKey,
            new CredentialSecrets { PrivateKey = File.ReadAllText(file), Passphrase = "open sesame" }
        );

        await using var session = await sessions.OpenAsync(lab.Server.Host(credential, lab.HostKey()), Token);

        Assert.Equal("0\n", (await session.RunAsync(SshLab.Script("id -u"), Token)).Output);
    }

    [Fact]
    public async Task Open_NobodyListens_SaysSo()
    {
        lab.Require();
        using var free = new TcpListener(IPAddress.Loopback, 0);
        free.Start();
        var host = lab.Root();
        host.Port = ((IPEndPoint)free.LocalEndpoint).Port;
        free.Stop();
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => sessions.OpenAsync(host, Token));

        Assert.Contains("refused the connection", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_ServerDoesNotRespond_TimesOut()
    {
        lab.Require();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var host = lab.Root();
        host.Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        using var sessions = lab.Sessions(new SshSettings { AnswerTimeout = TimeSpan.FromMilliseconds(500) });

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => sessions.OpenAsync(host, Token));

        Assert.Contains("did not respond", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_SudoWithPassword_RunsAsRoot()
    {
        lab.RequireUser("ALL");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token);

        var result = await session.RunAsync(
            SshLab.Script("id -u; cat; cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\0' ' '") with
            {
                Input = "given\n"u8.ToArray(),
            },
            Token
        );

        Assert.StartsWith("0\ngiven\n", result.Output, StringComparison.Ordinal);
        Assert.Equal("", result.Error);
        Assert.DoesNotContain(lab.UserPassword, result.Output, StringComparison.Ordinal);
    }

    // sshd logs each command line that it starts.
    [Theory]
    [InlineData("")]
    [InlineData("NOPASSWD: ALL")]
    [InlineData("ALL")]
    public async Task Connect_FirstCommand_AlsoFindsOutHowToBecomeRoot(string sudo)
    {
        lab.RequireUser(sudo.Length > 0 ? sudo : null);
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions(new SshSettings { KeepUnused = TimeSpan.FromMilliseconds(1) });
        var credential = sudo.Length == 0 ? lab.RootByKey() : lab.UserByPassword(sudo == "ALL" ? lab.UserPassword : null);

        await using (var session = await sessions.ConnectAsync(server.Host(credential, lab.HostKey()), Token))
        {
            var result = await session.RunAsync(SshLab.Script("id -u"), Token);
            Assert.Equal(("0\n", ""), (result.Output, result.Error));
        }

        await Eventually.TrueAsync(server.HasDisconnected);
        await server.AssertLoggedAsync("Starting session: command");
    }

    // Many hosts lock an account after three.
    [Fact]
    public async Task Connect_WrongSudoPassword_IsTriedOnce()
    {
        lab.RequireUser("ALL");
        var directory = SshLab.NewDirectory();
        await File.AppendAllTextAsync($"/etc/sudoers.d/{lab.User}", $"Defaults:{lab.User} logfile={directory}/log, loglinelen=0\n", Token);
        using var sessions = lab.Sessions();
        await using var session = await sessions.ConnectAsync(lab.Server.Host(lab.UserByPassword("wrong"), lab.HostKey()), Token);

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() => session.RunAsync(SshLab.Script("echo ran"), Token));

        Assert.Contains("sudo refused its password", e.Message, StringComparison.Ordinal);
        Assert.Contains(" 1 incorrect password attempt ", await File.ReadAllTextAsync($"{directory}/log", Token), StringComparison.Ordinal);
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task Open_WrongSudoPassword_SaysWhichPassword()
    {
        lab.RequireUser("ALL");
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(lab.Server.Host(lab.UserByPassword("wrong"), lab.HostKey()), Token)
        );

        Assert.Equal(
            $"The login of {lab.User} on tested works, but sudo refused its password: "
                + $"correct the sudo password in credential \"{lab.User}'s login\".",
            e.Message
        );
    }

    [Fact]
    public async Task Open_NoSudoPasswordStored_SaysSo()
    {
        lab.RequireUser("ALL");
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(null), lab.HostKey()), Token)
        );

        Assert.Contains("none is stored", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_NotASudoer_SaysSo()
    {
        lab.RequireUser(null);
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token)
        );

        Assert.Contains("does not allow", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_NoPasswordSudo_NeverExecutesThePasswordLine()
    {
        lab.RequireUser("NOPASSWD: ALL");
        var directory = SshLab.NewDirectory();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(
            lab.Server.Host(lab.UserByPassword($"touch {directory}/executed"), lab.HostKey()),
            Token
        );

        var result = await session.RunAsync(SshLab.Script("id -u; cat"), Token);

        Assert.Equal("0\n", result.Output);
        Assert.Empty(Directory.GetFileSystemEntries(directory));
        Directory.Delete(directory);
    }

    [Fact]
    public async Task Run_SudoRefusedMeanwhile_IsNotTheResultOfTheScript()
    {
        lab.RequireUser("ALL");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Server.Host(lab.UserByPassword(lab.UserPassword), lab.HostKey()), Token);
        lab.RequireUser(null);

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() => session.RunAsync(SshLab.Script("true"), Token));

        Assert.Contains("sudo", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_TwoSessions_CloseTheConnectionAfterTheLast()
    {
        lab.Require();
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions(new SshSettings { KeepUnused = TimeSpan.FromMilliseconds(1) });
        var host = server.Host(lab.RootByKey(), lab.HostKey());
        var first = await sessions.OpenAsync(host, Token);
        var second = await sessions.OpenAsync(host, Token);

        await first.DisposeAsync();
        Assert.True((await second.RunAsync(SshLab.Script("true"), Token)).Succeeded);
        Assert.False(server.HasDisconnected());
        await second.DisposeAsync();

        await Eventually.TrueAsync(server.HasDisconnected);
        await server.AssertLoggedAsync("Accepted publickey");
    }
}
