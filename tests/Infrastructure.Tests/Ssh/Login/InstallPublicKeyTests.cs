using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

[Collection(SshTests.Name)]
public sealed class InstallPublicKeyTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task InstallAsync_PasswordOfTheUser_LetsThePanelLogInWithItsKey()
    {
        lab.RequireUser("ALL");
        using var server = await lab.StartServerAsync("AuthorizedKeysFile .ssh/authorized_keys");
        using var sessions = lab.Sessions();
        var keys = new PrivateKeys();
        var secrets = new CredentialSecrets { PrivateKey = keys.Create(), SudoPassword = lab.UserPassword };
        var host = server.Host(lab.Credentials.Add(lab.User, CredentialKind.PrivateKey, secrets), lab.HostKey());
        var service = new PublicKeyService(new FakeAccess(), lab.Credentials, new FakeHostStore(host), keys, sessions, new FakeAudit());
        await Assert.ThrowsAsync<HostAuthenticationException>(() => sessions.OpenAsync(host, Token));

        await Assert.ThrowsAsync<HostAuthenticationException>(() => service.InstallAsync(host.Id, "wrong", Token));
        await service.InstallAsync(host.Id, lab.UserPassword, Token);

        await using var session = await sessions.OpenAsync(host, Token);
        var file = await session.RunAsync(SshLab.Script($"stat -c '%U %a' ~{lab.User}/.ssh/authorized_keys"), Token);
        Assert.Equal($"{lab.User} 600\n", file.Output);
    }
}
