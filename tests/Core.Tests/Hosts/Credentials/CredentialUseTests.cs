using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>The panel sends a stored password to no machine that only an Operator has chosen.</summary>
public sealed class CredentialUseTests
{
    private static readonly NewHost OperatorsHost = new("mine", "192.0.2.66");
    private readonly FakeCredentialStore _credentials = new(Samples.CredentialId);
    private readonly FakeHostStore _hosts = new();
    private readonly FakeTimeProvider _time = new(Samples.Now);
    private readonly FakeTryLimits _tries = new() { Allowed = 2 };

    public CredentialUseTests() => Credential.Scope = CredentialScope.Parse("10.0.0.0/24");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Credential Credential => _credentials.Stored[Samples.CredentialId].Credential;

    [Fact]
    public async Task AddAsync_OperatorOutsideTheScope_IsRefusedWithWhatToDo()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([new("h9", "10.0.0.9"), OperatorsHost], Samples.CredentialId, null, Stop)
        );

        var error = Assert.Single(e.Errors);
        Assert.Equal("password", error.Field);
        Assert.Equal(
            "The credential ops is limited to 10.0.0.0/24. 192.0.2.66 would be outside its scope. "
                + "Enter its password again, or ask an administrator to add this host.",
            error.Message
        );
        Assert.Empty(_hosts.Hosts);
    }

    [Fact]
    public async Task AddAsync_OperatorInsideTheScope_NeedsNoSecret()
    {
        await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9")], Samples.CredentialId, null, Stop);

        Assert.Single(_hosts.Hosts);
        Assert.Equal("10.0.0.0/24", Credential.Scope!.Text);
    }

    [Fact]
    public async Task AddAsync_PortThatEveryUserCanOpen_IsRefused() =>
        await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([new("h9", "10.0.0.9", 2222)], Samples.CredentialId, null, Stop)
        );

    [Fact]
    public async Task AddAsync_OperatorEntersTheSecret_ExtendsTheScope()
    {
        await Service(Role.Operator)
            .AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { Password = FakeCredentialStore.Password }, Stop);

        Assert.Single(_hosts.Hosts);
        Assert.Equal("10.0.0.0/24, 192.0.2.66", Credential.Scope!.Text);
    }

    [Fact]
    public async Task AddAsync_SudoPasswordIsStoredToo_IsRequiredToo()
    {
        _credentials.Stored[Samples.CredentialId] = (Credential, new CredentialSecrets { Password = "a", SudoPassword = "b" });

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { Password = "a" }, Stop)
        );

        Assert.Equal("sudoPassword", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task AddAsync_PasswordIsStoredBesidesTheKey_IsRequiredToo()
    {
        _credentials.Stored[Samples.CredentialId] = (Credential, new CredentialSecrets { PrivateKey = "a", Password = "b" });

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { PrivateKey = "a" }, Stop)
        );

        Assert.Equal("password", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task AddAsync_SecretsAreGuessed_MustWait()
    {
        var service = Service(Role.Operator);
        for (var i = 0; i < 2; i++)
        {
            await Assert.ThrowsAsync<InvalidInputException>(() =>
                service.AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { Password = "guess" }, Stop)
            );
        }

        await Assert.ThrowsAsync<TooManyTriesException>(() =>
            service.AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { Password = FakeCredentialStore.Password }, Stop)
        );
        Assert.Empty(_hosts.Hosts);
    }

    [Fact]
    public async Task AddAsync_Administrator_ExtendsTheScope()
    {
        await Service(Role.Administrator).AddAsync([OperatorsHost], Samples.CredentialId, null, Stop);

        Assert.Equal("10.0.0.0/24, 192.0.2.66", Credential.Scope!.Text);
    }

    [Fact]
    public async Task AddAsync_UserHasJustStoredTheSecret_NeedsNoSecretForAnHour()
    {
        (Credential.Scope, Credential.ChangedBy, Credential.ChangedAt) = (null, "1", Samples.Now);
        await Service(Role.Operator).AddAsync([new("h1", "10.0.5.1")], Samples.CredentialId, null, Stop);
        Assert.Equal("10.0.5.1", Credential.Scope!.Text);

        _time.Advance(TimeSpan.FromHours(1));
        foreach (var other in (NewHost[])[OperatorsHost, new("neighbour", "10.0.5.2")])
        {
            await Assert.ThrowsAsync<InvalidInputException>(() =>
                Service(Role.Operator).AddAsync([other], Samples.CredentialId, null, Stop)
            );
        }
    }

    [Fact]
    public async Task AddAsync_SecretOfAnotherUserWithoutHosts_IsRequired()
    {
        (Credential.Scope, Credential.ChangedBy, Credential.ChangedAt) = (null, "2", Samples.Now);

        await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([OperatorsHost], Samples.CredentialId, null, Stop)
        );
    }

    [Theory]
    [InlineData("192.0.2.66", 22)]
    [InlineData("10.0.0.9", 2222)]
    public async Task ChangeAsync_OperatorMovesAHostOutOfTheScope_IsRefused(string address, int port)
    {
        var host = (await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9")], Samples.CredentialId, null, Stop))[0];

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).ChangeAsync(host.Id, new HostConnection(address, port, null, Samples.CredentialId), null, Stop)
        );

        Assert.Equal("password", Assert.Single(e.Errors).Field);
        Assert.Equal("10.0.0.9", Assert.Single(_hosts.Hosts).Endpoint);
    }

    [Fact]
    public async Task ChangeAsync_OperatorChoosesAnotherCredential_IsCheckedAgainstItsScope()
    {
        var host = (await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9")], Samples.CredentialId, null, Stop))[0];
        var other = _credentials.Add("root", CredentialKind.Password, new CredentialSecrets { Password = "of root" });

        await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).ChangeAsync(host.Id, new HostConnection("10.0.0.9", 22, null, other), null, Stop)
        );

        Assert.Equal(Samples.CredentialId, Assert.Single(_hosts.Hosts).CredentialId);
    }

    [Fact]
    public async Task ChangeAsync_OnlyTheUser_NeedsNoSecretOutsideTheScope()
    {
        var host = (await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9")], Samples.CredentialId, null, Stop))[0];
        Credential.Scope = CredentialScope.None;

        await Service(Role.Operator).ChangeAsync(host.Id, new HostConnection("10.0.0.9", 22, "admin", Samples.CredentialId), null, Stop);

        Assert.Equal("admin", Assert.Single(_hosts.Hosts).User);
    }

    [Fact]
    public async Task AddAsync_OperatorChoosesABastion_NeedsTheSecretOnlyTheFirstTime()
    {
        var bastion = (await Service(Role.Operator).AddAsync([new("jump", "10.0.0.2")], Samples.CredentialId, null, Stop))[0].Id;

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([new("h9", "10.0.0.9", BastionId: bastion)], Samples.CredentialId, null, Stop)
        );
        Assert.Contains("was not used through this bastion before", Assert.Single(e.Errors).Message.English, StringComparison.Ordinal);

        var secrets = new CredentialSecrets { Password = FakeCredentialStore.Password };
        await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9", BastionId: bastion)], Samples.CredentialId, secrets, Stop);
        await Service(Role.Operator).AddAsync([new("h8", "10.0.0.8", BastionId: bastion)], Samples.CredentialId, null, Stop);
        Assert.Equal(3, _hosts.Hosts.Count);
    }

    [Fact]
    public async Task ChangeAsync_OperatorMovesABastion_IsRefused()
    {
        var bastion = (await Service(Role.Administrator).AddAsync([new("jump", "10.0.0.2")], Samples.CredentialId, null, Stop))[0].Id;
        await Service(Role.Administrator).AddAsync([new("h9", "10.0.0.9", BastionId: bastion)], Samples.CredentialId, null, Stop);
        var moved = new HostConnection("10.0.0.3", 22, null, Samples.CredentialId);

        await Assert.ThrowsAsync<InvalidInputException>(() => Service(Role.Operator).ChangeAsync(bastion, moved, null, Stop));

        await Service(Role.Administrator).ChangeAsync(bastion, moved, null, Stop);
        Assert.Equal("10.0.0.3", _hosts.Hosts.Single(h => h.Id == bastion).Address);
    }

    [Fact]
    public async Task AddAsync_KeyPairOfThePanel_ServesItsOwnerAnywhere()
    {
        _credentials.Stored[Samples.CredentialId] = (Credential, new CredentialSecrets { PrivateKey = "k", IsPanelKey = true });
        Credential.ChangedBy = "1";

        await Service(Role.Operator).AddAsync([OperatorsHost], Samples.CredentialId, null, Stop);

        Assert.Single(_hosts.Hosts);
    }

    [Theory]
    [InlineData("2", false)]
    [InlineData("1", true)]
    public async Task AddAsync_KeyPairOfAnotherUserOrWithSudoPassword_NeedsAnAdministrator(string owner, bool hasSudoPassword)
    {
        _credentials.Stored[Samples.CredentialId] = (Credential, new CredentialSecrets { PrivateKey = "k", IsPanelKey = true });
        (Credential.ChangedBy, Credential.HasSudoPassword) = (owner, hasSudoPassword);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([OperatorsHost], Samples.CredentialId, new CredentialSecrets { PrivateKey = "k" }, Stop)
        );

        Assert.Equal("credentialId", Assert.Single(e.Errors).Field);
        Assert.EndsWith("Ask an administrator to add this host.", e.Message);
    }

    [Fact]
    public async Task AddAsync_KeyPairOfThePanelAtANewBastion_NeedsItsOwnerOrAnAdministrator()
    {
        var bastion = (await Service(Role.Operator).AddAsync([new("jump", "10.0.0.2")], Samples.CredentialId, null, Stop))[0].Id;
        _credentials.Stored[Samples.CredentialId] = (Credential, new CredentialSecrets { PrivateKey = "k", IsPanelKey = true });
        Credential.ChangedBy = "2";

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service(Role.Operator).AddAsync([new("h9", "10.0.0.9", BastionId: bastion)], Samples.CredentialId, null, Stop)
        );

        var error = Assert.Single(e.Errors);
        Assert.Equal("credentialId", error.Field);
        Assert.Equal(
            "The credential ops was not used through this bastion before. Ask an administrator to make this change.",
            error.Message
        );
        Credential.ChangedBy = "1";
        await Service(Role.Operator).AddAsync([new("h9", "10.0.0.9", BastionId: bastion)], Samples.CredentialId, null, Stop);
        Assert.Equal(2, _hosts.Hosts.Count);
    }

    [Fact]
    public async Task UpdateAsync_OperatorWidensTheScope_IsRefused()
    {
        var changed = new Credential
        {
            Id = Samples.CredentialId,
            Name = "ops",
            User = "ops",
            Kind = CredentialKind.Password,
            Scope = CredentialScope.Parse("10.0.0.0/24, 0.0.0.0/0"),
        };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => Changing(Role.Operator).UpdateAsync(changed, null, Stop));
        Assert.Equal("scope", Assert.Single(e.Errors).Field);

        await Changing(Role.Administrator).UpdateAsync(changed, null, Stop);
        Assert.Equal("10.0.0.0/24, 0.0.0.0/0", Credential.Scope!.Text);
    }

    [Fact]
    public async Task UpdateAsync_OperatorReplacesTheSecrets_MaySetTheScope()
    {
        var changed = new Credential
        {
            Id = Samples.CredentialId,
            Name = "ops",
            User = "ops",
            Kind = CredentialKind.Password,
            Scope = CredentialScope.Parse("10.7.0.0/16"),
        };

        await Changing(Role.Operator).UpdateAsync(changed, new CredentialSecrets { Password = "new" }, Stop);

        Assert.Equal("10.7.0.0/16", Credential.Scope!.Text);
    }

    private HostService Service(Role role) => new(new FakeAccess(role), _hosts, _credentials, new FakeSessions(), _tries, _time);

    private CredentialService Changing(Role role) =>
        new(new FakeAccess(role), _credentials, _hosts, new FakeSessions(), new FakePrivateKeys(), _time);
}
