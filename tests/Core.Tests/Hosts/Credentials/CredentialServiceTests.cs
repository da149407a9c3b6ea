using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class CredentialServiceTests
{
    private static readonly string Key = SampleKeys.OpenSsh();
    private readonly FakeCredentialStore _store = new(Samples.CredentialId);
    private readonly CredentialService _service;

    public CredentialServiceTests() =>
        _service = new CredentialService(
            new FakeAccess(),
            _store,
            new FakeHostStore(),
            new FakeSessions(),
            new FakePrivateKeys(),
            new FakeTimeProvider(Samples.Now)
        );

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task AddAsync_Password_IsStoredTrimmedWithItsTime()
    {
        var added = await _service.AddAsync(
            " lab ",
            " root ",
            CredentialKind.Password,
            new CredentialSecrets { Password = "p w", SudoPassword = "s" },
            null,
            Stop
        );

        Assert.Equal(("lab", "root", true, Samples.Now), (added.Name, added.User, added.HasSudoPassword, added.ChangedAt));
        Assert.Equal("p w", _store.Stored[added.Id].Secrets.Password);
    }

    [Fact]
    public async Task AddAsync_KeyWithPassphrase_IsStored()
    {
        var added = await _service.AddAsync(
            "lab",
            "root",
            CredentialKind.PrivateKey,
            new CredentialSecrets { PrivateKey = Key, Passphrase = "right" },
            null,
            Stop
        );

        Assert.False(added.HasSudoPassword);
        Assert.Equal(Key, _store.Stored[added.Id].Secrets.PrivateKey);
    }

    [Fact]
    public async Task AddAsync_KeyOnOneLine_IsStoredAsInItsFile()
    {
        var secrets = new CredentialSecrets { PrivateKey = Key.Replace("\n", "\\n") };

        var added = await _service.AddAsync("lab", "root", CredentialKind.PrivateKey, secrets, null, Stop);

        Assert.Equal(Key, _store.Stored[added.Id].Secrets.PrivateKey);
    }

    [Fact]
    public async Task UpdateAsync_KeyIsIndented_IsStoredAsInItsFile()
    {
        var credential = _store.Stored[Samples.CredentialId].Credential;
        credential.Kind = CredentialKind.PrivateKey;

        await _service.UpdateAsync(credential, new CredentialSecrets { PrivateKey = "  " + Key.Replace("\n", "\n  ") }, Stop);

        Assert.Equal(Key, _store.Stored[Samples.CredentialId].Secrets.PrivateKey);
    }

    [Fact]
    public async Task AddAsync_KeyPairOfThePanel_IsCreatedAndStored()
    {
        var secrets = new CredentialSecrets { IsPanelKey = true, SudoPassword = "s" };

        var added = await _service.AddAsync("lab", "ops", CredentialKind.PrivateKey, secrets, null, Stop);

        Assert.Equal(secrets with { PrivateKey = FakePrivateKeys.Created }, _store.Stored[added.Id].Secrets);
    }

    [Theory]
    [InlineData(CredentialKind.Password, null, null)]
    [InlineData(CredentialKind.PrivateKey, "-----BEGIN", null)]
    [InlineData(CredentialKind.PrivateKey, null, "open sesame")]
    public async Task AddAsync_KeyPairOfThePanelAndAnotherSecret_IsRefused(CredentialKind kind, string? key, string? passphrase)
    {
        var secrets = new CredentialSecrets
        {
            IsPanelKey = true,
            PrivateKey = key,
            Passphrase = passphrase,
        };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.AddAsync("lab", "ops", kind, secrets, null, Stop));

        Assert.Equal("createKey", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public void Compare_KeyInAnotherForm_IsTheSame()
    {
        var stored = new CredentialSecrets { PrivateKey = Key };

        Assert.Empty(stored.Compare(new CredentialSecrets { PrivateKey = Key.Replace('\n', ' ') }));
        Assert.Single(stored.Compare(new CredentialSecrets { PrivateKey = SampleKeys.OpenSsh("ssh-rsa") }));
        Assert.Single(stored.Compare(new CredentialSecrets()));
    }

    [Fact]
    public async Task AddAsync_KeyAndPassword_AreBothStored()
    {
        var secrets = new CredentialSecrets { PrivateKey = Key, Password = "p w" };

        var added = await _service.AddAsync("lab", "root", CredentialKind.PrivateKey, secrets, null, Stop);

        Assert.Equal(secrets, _store.Stored[added.Id].Secrets);
    }

    public static TheoryData<string, string, string, CredentialKind, string?, string?, string?, string?> Wrong =>
        new()
        {
            { "name", "", "root", CredentialKind.Password, "p", null, null, null },
            { "name", "  ", "root", CredentialKind.Password, "p", null, null, null },
            { "name", "a\nb", "root", CredentialKind.Password, "p", null, null, null },
            { "name", new string('n', 65), "root", CredentialKind.Password, "p", null, null, null },
            { "user", "lab", "", CredentialKind.Password, "p", null, null, null },
            { "user", "lab", "-l", CredentialKind.Password, "p", null, null, null },
            { "password", "lab", "root", CredentialKind.Password, null, null, null, null },
            { "password", "lab", "root", CredentialKind.Password, "", null, null, null },
            { "password", "lab", "root", CredentialKind.Password, "a\nb", null, null, null },
            { "password", "lab", "root", CredentialKind.PrivateKey, "a\nb", Key, null, null },
            { "sudoPassword", "lab", "root", CredentialKind.Password, "p", null, null, "a\nb" },
            { "privateKey", "lab", "root", CredentialKind.PrivateKey, null, null, null, null },
            { "privateKey", "lab", "root", CredentialKind.PrivateKey, null, " ", null, null },
            { "privateKey", "lab", "root", CredentialKind.PrivateKey, null, "nonsense", null, null },
            { "passphrase", "lab", "root", CredentialKind.PrivateKey, null, Key, "wrong", null },
            { "name", "la\u202eb", "root", CredentialKind.Password, "p", null, null, null },
            { "kind", "lab", "root", (CredentialKind)9, null, Key, null, null },
            { "passphrase", "lab", "root", CredentialKind.PrivateKey, null, Key, "a\nb", null },
            {
                "password",
                "lab",
                "root",
                CredentialKind.Password,
                new string('p', CredentialService.MaxSecretLength + 1),
                null,
                null,
                null
            },
            {
                "sudoPassword",
                "lab",
                "root",
                CredentialKind.Password,
                "p",
                null,
                null,
                new string('p', CredentialService.MaxSecretLength + 1)
            },
            {
                "privateKey",
                "lab",
                "root",
                CredentialKind.PrivateKey,
                null,
                new string('k', CredentialService.MaxSecretLength + 1),
                null,
                null
            },
        };

    [Theory]
    [MemberData(nameof(Wrong))]
    public async Task AddAsync_InvalidField_IsNamedAndNothingIsStored(
        string field,
        string name,
        string user,
        CredentialKind kind,
        string? password,
        string? key,
        string? passphrase,
        string? sudo
    )
    {
        var secrets = new CredentialSecrets
        {
            Password = password,
            PrivateKey = key,
            Passphrase = passphrase,
            SudoPassword = sudo,
        };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.AddAsync(name, user, kind, secrets, null, Stop));

        Assert.Equal([field], e.Errors.Select(x => x.Field));
        Assert.Single(_store.Stored);
        Assert.DoesNotContain("a\nb", e.Message);
    }

    [Fact]
    public async Task UpdateAsync_WithoutSecrets_KeepsThem()
    {
        var credential = _store.Stored[Samples.CredentialId].Credential;
        credential.User = "admin";

        await _service.UpdateAsync(credential, null, Stop);

        Assert.Equal(FakeCredentialStore.Password, _store.Stored[Samples.CredentialId].Secrets.Password);
        Assert.Equal("admin", _store.Stored[Samples.CredentialId].Credential.User);
    }

    [Fact]
    public async Task UpdateAsync_WithSecrets_ReplacesThemAll()
    {
        var credential = _store.Stored[Samples.CredentialId].Credential;

        await _service.UpdateAsync(credential, new CredentialSecrets { Password = "new", SudoPassword = "sudo" }, Stop);

        Assert.Equal("new", _store.Stored[Samples.CredentialId].Secrets.Password);
        Assert.True(credential.HasSudoPassword);
        Assert.Equal(Samples.Now, credential.ChangedAt);
    }

    [Fact]
    public async Task UpdateAsync_SpacesAroundNameAndUser_AreRemoved()
    {
        var credential = _store.Stored[Samples.CredentialId].Credential;
        (credential.Name, credential.User) = (" ops ", "root ");

        await _service.UpdateAsync(credential, null, Stop);

        Assert.Equal(("ops", "root"), (credential.Name, credential.User));
    }

    [Fact]
    public async Task UpdateAsync_InvalidSecret_StoresNothing()
    {
        var credential = _store.Stored[Samples.CredentialId].Credential;

        await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.UpdateAsync(credential, new CredentialSecrets { Password = "" }, Stop)
        );

        Assert.Equal(FakeCredentialStore.Password, _store.Stored[Samples.CredentialId].Secrets.Password);
    }

    [Fact]
    public void ToString_OfSecrets_ShowsNone() =>
        Assert.Equal("CredentialSecrets", new CredentialSecrets { Password = "p4ss", SudoPassword = "sud0" }.ToString());
}
