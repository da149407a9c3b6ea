using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Identity;

public abstract class AccessTests(IDatabases databases) : DatabaseTests(databases)
{
    private const string Password = "correct horse battery";

    private IAccountStore Accounts => Panel.Get<IAccountStore>();

    private IRights Rights => Panel.Get<IRights>();

    [Fact]
    public async Task Rights_OfACookie_ApplyUntilTheAccountIsChanged()
    {
        await AddAsync("root", Role.Administrator);
        var igor = await AddAsync("igor", Role.Operator);
        var stamp = await StampAsync(igor.Id);

        Assert.Equal(new Actor(igor.Id, "igor", Role.Operator, null, null), await Rights.FindAsync(igor.Id, stamp, null, Stop));
        await Accounts.ChangeAsync(igor.Id, Role.Viewer, false, TestPanel.Seeded, Stop);

        Assert.Null(await Rights.FindAsync(igor.Id, stamp, null, Stop));
        Assert.Equal(Role.Viewer, (await Rights.FindAsync(igor.Id, await StampAsync(igor.Id), null, Stop))!.Role);
        Assert.Null(await Rights.FindAsync("nobody", stamp, null, Stop));
    }

    [Theory]
    [InlineData("block")]
    [InlineData("password")]
    [InlineData("sign-out")]
    [InlineData("delete")]
    public async Task Rights_AfterEachChange_AreGone(string change)
    {
        await AddAsync("root", Role.Administrator);
        var igor = await AddAsync("igor", Role.Administrator);
        var stamp = await StampAsync(igor.Id);

        await (
            change switch
            {
                "block" => Accounts.ChangeAsync(igor.Id, Role.Administrator, true, TestPanel.Seeded, Stop),
                "password" => Accounts.SetPasswordAsync(igor.Id, "another long password", revokeTokens: true, TestPanel.Seeded, Stop),
                "sign-out" => Accounts.SignOutEverywhereAsync(igor.Id, TestPanel.Seeded, Stop),
                _ => Accounts.DeleteAsync(igor.Id, TestPanel.Seeded, Stop),
            }
        );

        Assert.Null(await Rights.FindAsync(igor.Id, stamp, null, Stop));
    }

    [Fact]
    public async Task Rights_OfAToken_AreTheLowerOnesAndEndWithIt()
    {
        await AddAsync("root", Role.Administrator);
        var igor = await AddAsync("igor", Role.Operator);
        var token = await IssueAsync(igor, Role.Operator, 1);
        var old = await IssueAsync(igor, Role.Operator, -1);

        Assert.Equal(Role.Operator, (await Rights.FindAsync(igor.Id, null, token.Id, Stop))!.Role);
        await Accounts.ChangeAsync(igor.Id, Role.Viewer, false, TestPanel.Seeded, Stop);
        Assert.Equal(new Actor(igor.Id, "igor", Role.Viewer, null, token.Name), await Rights.FindAsync(igor.Id, null, token.Id, Stop));

        Assert.Null(await Rights.FindAsync(igor.Id, null, old.Id, Stop));
        Assert.Null(await Rights.FindAsync("another", null, token.Id, Stop));
        await Accounts.SignOutEverywhereAsync(igor.Id, TestPanel.Seeded, Stop);
        Assert.Null(await Rights.FindAsync(igor.Id, null, token.Id, Stop));
    }

    [Fact]
    public async Task Accounts_PasswordReset_RevokesTheTokens()
    {
        var igor = await AddAsync("igor", Role.Administrator);
        var token = await IssueAsync(igor, Role.Administrator, 1);

        await Accounts.SetPasswordAsync(igor.Id, "another long password", revokeTokens: true, TestPanel.Seeded, Stop);

        Assert.Null(await Rights.FindAsync(igor.Id, null, token.Id, Stop));
        Assert.Empty(await Panel.Get<ITokenStore>().ListAsync(igor.Id, Stop));
    }

    [Fact]
    public async Task Audit_ManyDenials_AreOneEntryWithTheirNumber()
    {
        var audit = Panel.Get<IAuditStore>();
        var igor = new Actor("2", "igor", Role.Viewer, "10.0.0.9", null);
        for (var i = 0; i < 1000; i++)
        {
            audit.Count(igor.WasDenied($"GET /api/v1/audit?{i}", Role.Administrator));
        }

        audit.Count((igor with { Name = "olga" }).WasDenied("GET /api/v1/audit", Role.Administrator));
        await audit.AddAsync(Actor.Panel.Did("audit.read", "all"), Stop);

        var entries = await audit.ReadAsync(new AuditQuery(10), Stop);
        Assert.Equal(
            [
                ("audit.read", "all", "done"),
                ("access.denied", "GET /api/v1/audit", "denied: requires Administrator, has Viewer"),
                ("access.denied", "GET /api/v1/audit?0 and others", "denied: requires Administrator, has Viewer (1000 times)"),
            ],
            entries.Take(3).Select(e => (e.Action, e.Target, e.Result))
        );
    }

    // PostgreSQL rejects NUL, and the entry would be missing.
    [Fact]
    public async Task Audit_FailureQuotesAHost_IsStoredAsPlainTextWithoutSecrets()
    {
        var audit = Panel.Get<IAuditStore>();

        await audit.AddAsync(Actor.Panel.Failed("host.fix", "host h1", "it printed a\0b abcdef.0123456789abcdef"), Stop);

        Assert.Equal("failed: it printed a\uFFFDb [redacted]", Assert.Single(await audit.ReadAsync(new AuditQuery(1), Stop)).Result);
    }

    [Fact]
    public async Task Audit_PeriodInAnotherZone_IncludesItsStartButNotItsEnd()
    {
        var audit = Panel.Get<AuditStore>();
        await audit.AddAsync(Actor.Panel.Did("audit.read", "needle"), Stop);
        var query = new AuditQuery(10, null, "needle");
        var at = (await audit.ReadAsync(query, Stop))[0].At.ToOffset(TimeSpan.FromHours(8));

        Assert.Single(await audit.ReadAsync(query with { Since = at, Until = at.AddSeconds(1) }, Stop));
        Assert.Empty(await audit.ReadAsync(query with { Until = at }, Stop));
        Assert.Empty(await audit.ReadAsync(query with { Since = at.AddSeconds(1) }, Stop));
    }

    [Fact]
    public async Task Audit_OldEntries_AreDeletedAndNumbersContinue()
    {
        var audit = Panel.Get<AuditStore>();
        await audit.AddAsync(Actor.Panel.Did("audit.read", "old"), Stop);
        var old = (await audit.ReadAsync(new AuditQuery(1), Stop))[0];

        Assert.Equal(0, await audit.RemoveOldAsync(old.At, Stop));
        Assert.NotEqual(0, await audit.RemoveOldAsync(old.At.AddSeconds(1), Stop));
        await audit.AddAsync(Actor.Panel.Did("audit.read", "new"), Stop);

        var left = Assert.Single(await audit.ReadAsync(new AuditQuery(10), Stop));
        Assert.True(left.Number > old.Number);
    }

    [Fact]
    public async Task Accounts_LastAdministrator_IsNeverLost()
    {
        var root = await AddAsync("root", Role.Administrator);
        var other = await AddAsync("other", Role.Administrator);
        await Accounts.ChangeAsync(other.Id, Role.Administrator, true, TestPanel.Seeded, Stop);

        await Assert.ThrowsAsync<ConflictException>(() => Accounts.ChangeAsync(root.Id, Role.Operator, false, TestPanel.Seeded, Stop));
        await Assert.ThrowsAsync<ConflictException>(() => Accounts.ChangeAsync(root.Id, Role.Administrator, true, TestPanel.Seeded, Stop));
        await Assert.ThrowsAsync<ConflictException>(() => Accounts.DeleteAsync(root.Id, TestPanel.Seeded, Stop));

        Assert.Equal(
            [("other", Role.Administrator, true), ("root", Role.Administrator, false)],
            (await Accounts.ListAsync(Stop)).Select(a => (a.Name, a.Role, a.Blocked))
        );
    }

    [Fact]
    public async Task Accounts_TwoAdministratorsDemoteEachOtherAtOnce_OneStays()
    {
        var one = await AddAsync("one", Role.Administrator);
        var two = await AddAsync("two", Role.Administrator);

        var results = await Task.WhenAll(
            new[] { one, two }.Select(async a =>
            {
                try
                {
                    await Accounts.ChangeAsync(a.Id, Role.Viewer, false, TestPanel.Seeded, Stop);
                    return true;
                }
                catch (ConflictException)
                {
                    return false;
                }
            })
        );

        Assert.Single(results, r => r);
        Assert.Single(await Accounts.ListAsync(Stop), a => a.Role == Role.Administrator);
    }

    [Fact]
    public async Task Audit_RefusedChange_WritesNothingAndCompletedOnesAreFound()
    {
        await AddAsync("root", Role.Administrator);
        var audit = Panel.Get<IAuditStore>();
        var before = (await audit.ReadAsync(new AuditQuery(100), Stop)).Count;

        await Assert.ThrowsAsync<InvalidInputException>(() =>
            Accounts.AddAsync("igor", "short", Role.Viewer, Actor.Panel.Did("account.add", "account igor"), Stop)
        );
        Assert.Equal(before, (await audit.ReadAsync(new AuditQuery(100), Stop)).Count);
        await Accounts.AddAsync("igor", Password, Role.Viewer, Actor.Panel.Did("account.add", "account Igor", null, "Viewer"), Stop);
        await audit.AddAsync(Actor.Panel.Did("audit.read", "all"), Stop);

        var entries = await audit.ReadAsync(new AuditQuery(2), Stop);
        Assert.Equal(["audit.read", "account.add"], entries.Select(e => e.Action));
        Assert.Equal("account.add", Assert.Single(await audit.ReadAsync(new AuditQuery(100, null, "aCCount igor"), Stop)).Action);
        Assert.All(await audit.ReadAsync(new AuditQuery(100, entries[^1].Number), Stop), e => Assert.True(e.Number < entries[^1].Number));
    }

    [Fact]
    public async Task Tokens_SameNameTwice_IsRefused()
    {
        var igor = await AddAsync("igor", Role.Administrator);
        var token = await IssueAsync(igor, Role.Viewer, 1);

        await Assert.ThrowsAsync<ConflictException>(() =>
            Panel
                .Get<ITokenStore>()
                .AddAsync(
                    new ApiToken
                    {
                        UserId = igor.Id,
                        Name = token.Name,
                        Role = Role.Viewer,
                        CreatedAt = Sample.Noon,
                        ExpiresAt = Sample.Noon,
                        Hash = "other",
                    },
                    TestPanel.Seeded,
                    Stop
                )
        );

        Assert.Equal(
            ("igor", token.Hash),
            (await Panel.Get<ITokenStore>().ListAsync(igor.Id, Stop)).Select(t => (t.Owner, t.Hash)).Single()
        );
    }

    [Fact]
    public async Task RepeatedRequests_Response_IsStoredEncryptedUntilDeleted()
    {
        var igor = await AddAsync("igor", Role.Administrator);
        var requests = Panel.Get<IRepeatedRequests>();

        Assert.Null(await requests.BeginAsync(igor.Id, "k", "hash", Stop));
        Assert.Equal(
            (null, "hash"),
            (
                (await requests.BeginAsync(igor.Id, "k", "other", Stop))!.Status,
                (await requests.BeginAsync(igor.Id, "k", "other", Stop))!.RequestHash
            )
        );
        await requests.EndAsync(igor.Id, "k", new RepeatedRequest("hash", 201, "application/json", "/x", "canary-body"u8.ToArray()), Stop);
        var kept = await requests.BeginAsync(igor.Id, "k", "hash", Stop);

        Assert.Equal((201, "application/json", "/x"), (kept!.Status, kept.ContentType, kept.Location));
        Assert.Equal("canary-body"u8.ToArray(), kept.Body);
        await using var db = Panel.OpenDatabase();
        Assert.DoesNotContain(
            "canary-body",
            System.Text.Encoding.Latin1.GetString(db.RepeatedRequests.Single().Body!),
            StringComparison.Ordinal
        );
        await requests.ForgetAsync(igor.Id, "k", Stop);
        Assert.Null(await requests.BeginAsync(igor.Id, "k", "other", Stop));
    }

    [Theory]
    [InlineData("block", true)]
    [InlineData("demote", true)]
    [InlineData("delete", true)]
    [InlineData("password", true)]
    [InlineData("sign-out", true)]
    [InlineData("promote", false)]
    public async Task Kubeconfigs_AfterEachChangeOfTheirAccount_LoseTheirBindingsOnceTheClusterResponds(string change, bool areRevoked)
    {
        var (root, igor) = (await AddAsync("root", Role.Administrator), await AddAsync("igor", Role.Operator));
        var (cluster, _) = await Panel.AddClusterAsync();
        var (store, api, time) = (Panel.Get<IKubeconfigStore>(), new FakeClusterApi(), new FakeTimeProvider(DateTimeOffset.UtcNow));
        foreach (var (account, days) in new[] { (root, 1), (igor, 1), (root, -1) })
        {
            var kubeconfig = new PersonalKubeconfig
            {
                ClusterId = cluster.Id,
                UserId = account.Id,
                UserName = account.Name,
                Role = KubernetesRole.Edit,
                ExpiresAt = time.GetUtcNow().AddDays(days),
            };
            await api.BindAsync(cluster, kubeconfig, Stop);
            await store.AddAsync(kubeconfig, TestPanel.Seeded, Stop);
        }

        using var worker = new KubeconfigRevocation(
            store,
            new(store, Panel.Clusters, api),
            time,
            NullLogger<KubeconfigRevocation>.Instance
        );
        await (
            change switch
            {
                "block" => Accounts.ChangeAsync(igor.Id, Role.Operator, true, TestPanel.Seeded, Stop),
                "demote" => Accounts.ChangeAsync(igor.Id, Role.Viewer, false, TestPanel.Seeded, Stop),
                "promote" => Accounts.ChangeAsync(igor.Id, Role.Administrator, false, TestPanel.Seeded, Stop),
                "password" => Accounts.SetPasswordAsync(igor.Id, "another long password", revokeTokens: true, TestPanel.Seeded, Stop),
                "sign-out" => Accounts.SignOutEverywhereAsync(igor.Id, TestPanel.Seeded, Stop),
                _ => Accounts.DeleteAsync(igor.Id, TestPanel.Seeded, Stop),
            }
        );

        (var running, api.Running) = (api.Running, null);
        await await worker.TickAsync(Stop);
        Assert.Equal(
            areRevoked ? 1 : 0,
            (await store.ListAsync(cluster.Id, Stop)).Count(k => k is { RevokedAt: not null, UnboundAt: null })
        );

        api.Running = running;
        time.Advance(TimeSpan.FromSeconds(10));
        await await worker.TickAsync(Stop);
        Assert.Equal(areRevoked ? ["root"] : ["igor", "root"], api.Bindings.Values.Select(k => k.UserName).Order());
        Assert.Equal([false, areRevoked], (await store.ListAsync(cluster.Id, Stop)).Select(k => k.UnboundAt is not null).Order());
    }

    [Fact]
    public async Task Block_FollowedByANewRoleAndAnUnblock_HoldsAndRevokesTokensForGood()
    {
        await AddAsync("root", Role.Administrator);
        var igor = await AddAsync("igor", Role.Viewer);
        var token = await IssueAsync(igor, Role.Viewer, 1);

        await Accounts.ChangeAsync(igor.Id, null, true, TestPanel.Seeded, Stop);
        await Accounts.ChangeAsync(igor.Id, Role.Operator, null, TestPanel.Seeded, Stop);
        Assert.Contains(igor with { Role = Role.Operator, Blocked = true }, await Accounts.ListAsync(Stop));
        await Accounts.ChangeAsync(igor.Id, null, false, TestPanel.Seeded, Stop);

        Assert.Contains(igor with { Role = Role.Operator }, await Accounts.ListAsync(Stop));
        Assert.Null(await Rights.FindAsync(igor.Id, null, token.Id, Stop));
    }

    [Theory]
    [InlineData("Edit", "blog shop wiki", "")]
    [InlineData("View", "blog shop", "Edit")]
    [InlineData("Edit", "shop", "View")]
    [InlineData(null, "", "Edit View")]
    public async Task Grant_ChangedOrRemoved_RevokesTheKubeconfigsThatItNoLongerCovers(string? role, string namespaces, string revoked)
    {
        var vera = await AddAsync("vera", Role.Viewer);
        var (cluster, _) = await Panel.AddClusterAsync();
        var grants = Panel.Get<IGrantStore>();
        var store = Panel.Get<IKubeconfigStore>();
        await grants.SaveAsync(new(cluster.Id, vera.Id, KubernetesRole.Edit, ["blog", "shop"]), TestPanel.Seeded, Stop);
        var edit = new PersonalKubeconfig
        {
            ClusterId = cluster.Id,
            UserId = vera.Id,
            UserName = vera.Name,
            Role = KubernetesRole.Edit,
            Namespaces = ["shop"],
            ExpiresAt = DateTimeOffset.UtcNow.AddDays(1),
        };
        await store.AddAsync(edit, TestPanel.Seeded, Stop);
        await store.AddAsync(edit with { Id = Guid.NewGuid(), Role = KubernetesRole.View, Namespaces = ["blog"] }, TestPanel.Seeded, Stop);

        await (
            role is null
                ? grants.DeleteAsync(cluster.Id, vera.Id, TestPanel.Seeded, Stop)
                : grants.SaveAsync(
                    new(cluster.Id, vera.Id, Enum.Parse<KubernetesRole>(role), namespaces.Split(' ')),
                    TestPanel.Seeded,
                    Stop
                )
        );

        var ended = (await store.ListAsync(cluster.Id, Stop)).Where(k => k.RevokedAt is not null);
        Assert.Equal(revoked, string.Join(' ', ended.Select(k => $"{k.Role}").Order(StringComparer.Ordinal)));
        Assert.Equal(
            role is null ? [] : [$"vera {namespaces}"],
            (await grants.ListAsync(cluster.Id, Stop)).Select(g => $"{g.UserName} {string.Join(' ', g.Namespaces)}")
        );
    }

    private async Task<UserAccount> AddAsync(string name, Role role)
    {
        await Accounts.AddAsync(name, Password, role, TestPanel.Seeded, Stop);
        return (await Accounts.ListAsync(Stop)).Single(a => a.Name == name);
    }

    private async Task<ApiToken> IssueAsync(UserAccount owner, Role role, int days) =>
        (
            await TokenService.IssueAsync(
                new Actor(owner.Id, owner.Name, owner.Role, null, null),
                $"t{Guid.NewGuid():N}",
                role,
                days,
                managesAccounts: false,
                Panel.Get<ITokenStore>(),
                TimeProvider.System,
                Stop
            )
        ).Token;

    private async Task<string> StampAsync(string id)
    {
        using var scope = Panel.CreateScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<AppUser>>();
        return await users.GetSecurityStampAsync((await users.FindByIdAsync(id))!);
    }
}
