using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class PublicKeyServiceTests
{
    private readonly FakeCredentialStore _credentials = new(Samples.CredentialId);
    private readonly FakeHostStore _hosts = new();
    private readonly FakeSessions _sessions = new();
    private readonly FakeAudit _audit = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private PublicKeyService Service => new(new FakeAccess(), _credentials, _hosts, new FakePrivateKeys(), _sessions, _audit);

    [Fact]
    public async Task FindAsync_PrivateKey_ReturnsItsPublicHalfWithTheCommandForHosts()
    {
        var id = _credentials.Add("it's root", CredentialKind.PrivateKey, new CredentialSecrets { PrivateKey = "k" });

        var key = await Service.FindAsync(id, Stop);

        Assert.Equal("ssh-ed25519 AAAAC3 clusterpanel-it-s-root-s-login", key.Line);
        Assert.Equal(
            "(umask 077; mkdir -p ~/.ssh; printf '\\n%s\\n' 'ssh-ed25519 AAAAC3 clusterpanel-it-s-root-s-login' >> ~/.ssh/authorized_keys)",
            key.InstallCommand
        );
    }

    [Fact]
    public async Task FindAsync_Password_SaysThatThereIsNoKey()
    {
        var e = await Assert.ThrowsAsync<ConflictException>(() => Service.FindAsync(Samples.CredentialId, Stop));

        Assert.Equal("The credential ops has a password, and therefore no public key.", e.Message);
    }

    [Fact]
    public async Task InstallAsync_Password_LogsInWithItOnceAndSendsTheKey()
    {
        await Service.InstallAsync(AddHost(), "hunter2", Stop);

        var (_, command) = Assert.Single(_sessions.Ran);
        Assert.Equal(["admin@h1 hunter2"], _sessions.OneTimeLogins);
        Assert.Equal("ssh-ed25519 AAAAC3 clusterpanel-admin-s-login\n", Encoding.UTF8.GetString(command.Input.Span));
        Assert.Equal(0, _sessions.Open);
        Assert.Equal(["host.install-key", "host.install-key"], _audit.Entries.Select(e => e.Action));
        Assert.Equal("SHA256:public", _audit.Entries[^1].After);
        Assert.DoesNotContain(_credentials.Stored.Values, s => s.Secrets.Password == "hunter2");
    }

    [Theory]
    [InlineData("")]
    [InlineData("a\nb")]
    public async Task InstallAsync_InvalidPassword_NeverConnects(string password)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => Service.InstallAsync(AddHost(), password, Stop));

        Assert.Equal("password", Assert.Single(e.Errors).Field);
        Assert.Equal(0, _sessions.Opened);
    }

    [Fact]
    public async Task InstallAsync_FileCannotBeWritten_SaysWhyAndIsInTheAuditLog()
    {
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Result(1, "", "sh: Read-only file system"));

        var e = await Assert.ThrowsAsync<CommandFailedException>(() => Service.InstallAsync(AddHost(), "hunter2", Stop));

        Assert.Equal("Install the public key: exit code 1 on h1: sh: Read-only file system", e.Message);
        Assert.Contains("Read-only file system", _audit.Entries[^1].Result);
    }

    private Guid AddHost()
    {
        var credential = _credentials.Add("admin", CredentialKind.PrivateKey, new CredentialSecrets { PrivateKey = "k" });
        var host = new Host
        {
            Name = "h1",
            Address = "10.0.0.1",
            CredentialId = credential,
        };
        _hosts.Hosts.Add(host);
        return host.Id;
    }
}
