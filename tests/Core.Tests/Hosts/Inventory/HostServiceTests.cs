using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostServiceTests
{
    private const string KnownKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
    private static readonly HostKey Known = new("ssh-ed25519", "SHA256:RXm/ruZ0eTzRXKwi1AQEDynB0VgHQ2ac9KPSFdf/YnA");
    private static readonly HostKey Approved = new("ssh-ed25519", "SHA256:approved");
    private static readonly HostKey Other = new("ssh-ed25519", "SHA256:other");
    private readonly Host _host = new()
    {
        Name = "h1",
        Address = "10.0.0.11",
        CredentialId = Samples.CredentialId,
    };
    private readonly FakeAccess _access = new();
    private readonly FakeSessions _sessions = new();
    private readonly FakeCredentialStore _credentials = new(Samples.CredentialId);
    private readonly FakeHostStore _store;
    private readonly HostService _service;

    public HostServiceTests()
    {
        _store = new FakeHostStore(_host);
        _service = new HostService(_access, _store, _credentials, _sessions, new FakeTryLimits(), new FakeTimeProvider(Samples.Now));
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task AddAsync_ValidHosts_AreStoredWithoutAnApprovedKey()
    {
        var added = await _service.AddAsync([new NewHost("h2", "10.0.0.12", 2222, "ops")], Samples.CredentialId, null, Stop);

        var host = Assert.Single(added);
        Assert.Contains(_store.Hosts, h => h.Id == host.Id);
        Assert.Equal(("h2", "10.0.0.12", 2222, "ops"), (host.Name, host.Address, host.Port, host.User));
        Assert.Null(host.TrustedKey);
    }

    [Fact]
    public async Task AddAsync_OneIsInvalid_StoresNone()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.AddAsync([new NewHost("h2", "10.0.0.12"), new NewHost("h3", "nope!")], Samples.CredentialId, null, Stop)
        );

        Assert.Equal(["address"], e.Errors.Select(x => x.Field));
        Assert.Single(_store.Hosts);
    }

    [Fact]
    public async Task AddAsync_UnknownCredential_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.AddAsync([new NewHost("h2", "10.0.0.12")], Guid.NewGuid(), null, Stop)
        );

        Assert.Equal("credentialId", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task ChangeAsync_AnotherPort_KeepsOnlyTheApprovedKey()
    {
        (_host.TrustedKey, _host.SeenKey) = (Approved, Other);

        await _service.ChangeAsync(_host.Id, new HostConnection("10.0.0.11", 2222, "admin", Samples.CredentialId), null, Stop);

        Assert.Equal(("10.0.0.11:2222", "admin"), (_host.Endpoint, _host.User));
        Assert.Equal((Approved, Approved), (_host.TrustedKey, _host.SeenKey));
        var entry = Assert.Single(_store.Entries);
        Assert.Equal(("host.change", "10.0.0.11 by ops", "admin@10.0.0.11:2222 by ops"), (entry.Action, entry.Before, entry.After));
    }

    [Fact]
    public async Task ChangeAsync_InvalidFields_NamesAllAndChangesNothing()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.ChangeAsync(_host.Id, new HostConnection("nope!", 0, "-l", Guid.NewGuid()), null, Stop)
        );

        Assert.Equal(["address", "port", "user", "credentialId"], e.Errors.Select(x => x.Field));
        Assert.Equal("10.0.0.11", _host.Endpoint);
    }

    [Fact]
    public async Task ChangeAsync_BastionBehindAnotherOne_IsRefused()
    {
        var (jump, behind) = (Another("jump", null), Another("behind", _host.Id));
        _store.Hosts.AddRange([jump, behind]);

        // One of them is missing, one is the host itself, one is not reached directly, and the host serves as a bastion.
        foreach (var bastion in new[] { Guid.NewGuid(), _host.Id, behind.Id, jump.Id })
        {
            var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
                _service.ChangeAsync(_host.Id, new HostConnection("10.0.0.11", 22, null, Samples.CredentialId, bastion), null, Stop)
            );
            Assert.Equal("bastionId", Assert.Single(e.Errors).Field);
        }

        behind.BastionId = null;
        await _service.ChangeAsync(_host.Id, new HostConnection("10.0.0.11", 22, null, Samples.CredentialId, jump.Id), null, Stop);
        Assert.Equal("10.0.0.11 by ops, through jump", Assert.Single(_store.Entries).After);
    }

    [Fact]
    public async Task ProbeAsync_BastionWithoutRootRights_HasNoError()
    {
        _sessions.OnOpen = host => throw new HostAuthenticationException(host.Name, "There is no sudo.", loggedIn: true);

        await _service.ProbeAsync(_host.Id, Stop);
        Assert.Equal("There is no sudo.", _host.LastError);
        _store.Hosts.Add(Another("behind", _host.Id));
        await _service.ProbeAsync(_host.Id, Stop);

        Assert.Null(_host.LastError);
    }

    [Fact]
    public async Task ReadKeyAsync_HostPresentsAKey_IsSeenAndNotApproved()
    {
        _host.LastError = "old";
        _sessions.OnReadKey = (_, _) => Other;

        await _service.ReadKeyAsync(_host.Id, Stop);

        Assert.Equal((Other, (HostKey?)null, (string?)null), (_host.SeenKey, _host.TrustedKey, _host.LastError));
    }

    [Fact]
    public async Task ReadKeyAsync_HostDoesNotRespond_IsStored()
    {
        _sessions.OnReadKey = (_, _) => throw new HostUnreachableException("h1", "h1 does not respond.");

        var host = await _service.ReadKeyAsync(_host.Id, Stop);

        Assert.Equal("h1 does not respond.", host.LastError);
        Assert.Null(host.SeenKey);
    }

    [Fact]
    public async Task ReadKeyAsync_HostRepeatsThePasswordOfAnEarlierLogin_ErrorIsStoredWithoutIt()
    {
        _sessions.OnReadKey = (_, _) => throw new HostUnreachableException("h1", $"It says {FakeCredentialStore.Password}.");

        var host = await _service.ReadKeyAsync(_host.Id, Stop);

        Assert.Equal("It says [redacted].", host.LastError);
    }

    [Fact]
    public async Task TrustAsync_FingerprintThatWasSeen_IsApproved()
    {
        _host.SeenKey = Approved;

        await _service.TrustAsync(_host.Id, Approved.Fingerprint, false, Stop);

        Assert.Equal(Approved, _host.TrustedKey);
        Assert.Equal(1, _host.Version);
    }

    [Fact]
    public async Task TrustAsync_HostHasPresentedAnotherKeySince_IsRefused()
    {
        _host.SeenKey = Other;

        await Assert.ThrowsAsync<ConflictException>(() => _service.TrustAsync(_host.Id, Approved.Fingerprint, false, Stop));

        Assert.Null(_host.TrustedKey);
    }

    [Fact]
    public async Task TrustAsync_AnotherKeyIsApproved_IsReplacedOnlyOnRequest()
    {
        (_host.TrustedKey, _host.SeenKey) = (Approved, Other);

        var e = await Assert.ThrowsAsync<ConflictException>(() => _service.TrustAsync(_host.Id, Other.Fingerprint, false, Stop));
        Assert.Equal(Approved, _host.TrustedKey);
        await _service.TrustAsync(_host.Id, Other.Fingerprint, true, Stop);

        Assert.Contains("Another key of h1 was approved before", e.Message, StringComparison.Ordinal);
        Assert.Equal(Other, _host.TrustedKey);
        var entry = Assert.Single(_store.Entries);
        Assert.Equal(
            ("host-key.replace", "host h1", Approved.Fingerprint, Other.Fingerprint),
            (entry.Action, entry.Target, entry.Before, entry.After)
        );
    }

    [Fact]
    public async Task TrustAsync_PasswordNotEnteredAgain_IsRefusedOnlyForAChangedKey()
    {
        _access.NoPassword = true;
        (_host.TrustedKey, _host.SeenKey) = (null, Approved);
        await _service.TrustAsync(_host.Id, Approved.Fingerprint, false, Stop);
        _host.SeenKey = Other;

        var e = await Assert.ThrowsAsync<AccessDeniedException>(() => _service.TrustAsync(_host.Id, Other.Fingerprint, true, Stop));

        Assert.Equal("Approving a changed host key requires your password again.", e.Message);
        Assert.Equal(Approved, _host.TrustedKey);
    }

    [Fact]
    public async Task TrustAsync_NothingWasSeen_IsRefused() =>
        await Assert.ThrowsAsync<ConflictException>(() => _service.TrustAsync(_host.Id, "", false, Stop));

    [Theory]
    [InlineData("10.0.0.11", true)]
    [InlineData("10.0.0.12", false)]
    public async Task ApproveKnownAsync_FileHasAKeyOfTheHost_IsApprovedThoughNotSeen(string address, bool isApproved)
    {
        var result = Assert.Single(await _service.ApproveKnownAsync($"{address} {KnownKey}", null, Stop));

        Assert.Equal(isApproved ? Known : null, _host.TrustedKey);
        Assert.Equal(_host.TrustedKey, _host.SeenKey);
        Assert.Equal(isApproved ? null : "There is no key of 10.0.0.11 in known_hosts.", result.Problem);
    }

    [Fact]
    public async Task ApproveKnownAsync_HostPresentsAnotherKeyOfThisType_IsNotApproved()
    {
        _host.SeenKey = Other;

        var result = Assert.Single(await _service.ApproveKnownAsync($"10.0.0.11 {KnownKey}", [_host.Id], Stop));

        Assert.Null(_host.TrustedKey);
        Assert.Contains(
            "presents ssh-ed25519 SHA256:other, but known_hosts has another key",
            result.Problem?.English,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ApproveKnownAsync_HostPresentsAKeyOfAnotherType_ExpectsTheKnownOne()
    {
        _host.SeenKey = new HostKey("ssh-rsa", "SHA256:rsa");

        await _service.ApproveKnownAsync($"10.0.0.11 {KnownKey}", null, Stop);

        Assert.Equal((Known, Known), (_host.TrustedKey, _host.SeenKey));
    }

    [Fact]
    public async Task ApproveKnownAsync_KeyWasRevoked_IsNotApproved()
    {
        _host.SeenKey = Known;

        var result = Assert.Single(await _service.ApproveKnownAsync($"10.0.0.11 {KnownKey}\n@revoked * {KnownKey}", null, Stop));

        Assert.Null(_host.TrustedKey);
        Assert.Contains("marks as revoked", result.Problem?.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ApproveKnownAsync_HostsWithAnApprovedKeyOrNotChosen_StayAsTheyAre()
    {
        Assert.Empty(await _service.ApproveKnownAsync($"10.0.0.11 {KnownKey}", [], Stop));
        _host.TrustedKey = Approved;

        Assert.Empty(await _service.ApproveKnownAsync($"10.0.0.11 {KnownKey}", null, Stop));

        Assert.Equal(Approved, _host.TrustedKey);
    }

    [Fact]
    public async Task ProbeAsync_HostResponds_StoresFactsWithTheirTime()
    {
        _host.LastError = "old";
        _sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command == HostFactsScript.Command ? "hostname h1\nend ok\n" : ""));
        _sessions.AllowsForwarding = _ => false;

        await _service.ProbeAsync(_host.Id, Stop);

        Assert.Equal(("h1", true), (_host.Facts!.HostName, _host.Facts.ForbidsForwarding));
        Assert.Equal(Samples.Now, _host.FactsAt);
        Assert.Null(_host.LastError);
        Assert.Equal(0, _sessions.Open);
    }

    [Theory]
    [InlineData("host-10-0-0-11", "Web1", "web1")]
    [InlineData("host-10-0-0-11", "host-7", "host-7")]
    [InlineData("chosen", "web1", null)]
    [InlineData("host-10-0-0-11", "localhost.localdomain", null)]
    [InlineData("host-10-0-0-11", "web_1", null)]
    [InlineData("host-10-0-0-11", "10.0.0.12", null)]
    [InlineData("host-10-0-0-11", "host-10-0-0-12", null)]
    public async Task ProbeAsync_UsableHostname_ReplacesOnlyAGeneratedName(string name, string hostname, string? renamed)
    {
        _host.Name = name;
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok($"hostname {hostname}\nend ok\n"));

        Assert.Equal(renamed ?? name, (await _service.ProbeAsync(_host.Id, Stop)).Name);
    }

    [Fact]
    public async Task ProbeAsync_ByAProgram_KeepsTheGeneratedName()
    {
        (_host.Name, _access.ApiToken) = ("host-10-0-0-11", "ci");
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok("hostname web1\nend ok\n"));

        Assert.Equal("host-10-0-0-11", (await _service.ProbeAsync(_host.Id, Stop)).Name);
    }

    [Fact]
    public async Task ProbeAsync_HostnameChanges_NameFollowsAndTheGeneratedOneStillWorks()
    {
        _host.Name = "host-10-0-0-11";
        foreach (var hostname in (string[])["debian", "web1", "web1"])
        {
            _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok($"hostname {hostname}\nend ok\n"));
            await _service.ProbeAsync(_host.Id, Stop);
        }

        Assert.Equal(["debian", "web1"], _store.Entries.Select(e => e.After));
        Assert.Equal("web1", Assert.Single(HostChoice.Find("host-10-0-0-11", [_host]).Hosts).Name);
    }

    [Fact]
    public async Task ProbeAsync_SudoTakesSeconds_DoesNotCountThemAsADifferenceOfTheClocks()
    {
        var startedAt = Samples.Now.AddSeconds(8);
        _sessions.Respond = (_, _, _) =>
            Task.FromResult(FakeSessions.Ok($"time {startedAt.ToUnixTimeSeconds()}\nend ok\n") with { StartedAt = startedAt });

        await _service.ProbeAsync(_host.Id, Stop);

        Assert.Equal(0, _host.Facts!.ClockOffsetSeconds);
    }

    [Fact]
    public async Task ProbeAsync_LoginRefused_IsStoredAndOldFactsStay()
    {
        _host.Facts = Samples.Facts(1);
        _sessions.OnOpen = host => throw new HostAuthenticationException(host.Name, "The password was refused.");

        var host = await _service.ProbeAsync(_host.Id, Stop);

        Assert.Equal("The password was refused.", host.LastError);
        Assert.NotNull(host.Facts);
    }

    [Fact]
    public async Task ProbeAsync_KeyChanged_ShowsTheNewKeyAndKeepsTheApprovedOne()
    {
        (_host.TrustedKey, _host.SeenKey) = (Approved, Approved);
        _sessions.OnOpen = host => throw new HostKeyChangedException(host.Name, Approved, Other);

        await _service.ProbeAsync(_host.Id, Stop);

        Assert.Equal((Approved, Other), (_host.TrustedKey, _host.SeenKey));
        Assert.Contains("has changed", _host.LastError?.English);
    }

    [Fact]
    public async Task ProbeAsync_HostWasDeleted_IsAConflict() =>
        await Assert.ThrowsAsync<ConflictException>(() => _service.ProbeAsync(Guid.NewGuid(), Stop));

    private static Host Another(string name, Guid? bastion) =>
        new()
        {
            Name = name,
            Address = $"{name}.example.org",
            CredentialId = Samples.CredentialId,
            BastionId = bastion,
        };
}
