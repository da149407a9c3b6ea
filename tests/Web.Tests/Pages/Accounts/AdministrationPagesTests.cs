using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Components.Pages.Accounts;
using ClusterPanel.Web.Components.Pages.Audit;
using ClusterPanel.Web.Components.Pages.Tokens;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class AdministrationPagesTests : WebTestContext
{
    private readonly MemoryTokens _tokens = new();

    public AdministrationPagesTests() => Services.AddSingleton<ITokenStore>(_tokens).AddScoped<TokenService>().AddScoped<AuditService>();

    [Fact]
    public async Task Accounts_AddedWithAShortPassword_SaysSoAtTheField()
    {
        var dialogs = RenderDialogs();
        var page = Render<AccountsPage>();

        await page.InvokeAsync(() => Button(page, "Add account").Click());
        Field(dialogs, "User name").Change("igor");
        Field(dialogs, "Password").Change("short");
        await ClickAsync(dialogs, "Add account");
        Assert.Contains("at least 12", dialogs.Markup, StringComparison.Ordinal);
        Field(dialogs, "Password").Change("a long enough password");
        await ClickAsync(dialogs, "Add account");

        await UntilAsync(() => Assert.Contains("igor", page.Find("table[aria-label='Accounts']").TextContent, StringComparison.Ordinal));
        Assert.Equal(
            ("account.add", "account igor", "Viewer"),
            (Accounts.Entries[^1].Action, Accounts.Entries[^1].Target, Accounts.Entries[^1].After)
        );
    }

    [Fact]
    public async Task Accounts_LastAdministratorIsDemoted_SaysWhyNotAndShowsTheStoredRole()
    {
        var dialogs = RenderDialogs();
        var page = Render<AccountsPage>();

        await page.InvokeAsync(() => page.Find("select[aria-label='Role of maria']").Change("Viewer"));
        await ClickAsync(dialogs, "Change role");

        Assert.Contains("This is the last administrator", dialogs.Markup, StringComparison.Ordinal);
        await ClickAsync(dialogs, "Cancel");
        await UntilAsync(() => Assert.Equal("Administrator", page.Find("select[aria-label='Role of maria']").GetAttribute("value")));
    }

    [Fact]
    public async Task Accounts_RoleChangesOnAPageFromBeforeABlock_AsksFirstAndKeepsTheBlock()
    {
        Accounts.All.Add(new("2", "igor", Role.Viewer, false, false));
        var dialogs = RenderDialogs();
        var page = Render<AccountsPage>();
        Accounts.All[1] = Accounts.All[1] with { Blocked = true };

        await page.InvokeAsync(() => page.Find("select[aria-label='Role of igor']").Change("Operator"));
        Assert.Equal(Role.Viewer, Accounts.All[1].Role);
        await ClickAsync(dialogs, "Change role");

        Assert.Equal((Role.Operator, true), (Accounts.All[1].Role, Accounts.All[1].Blocked));
    }

    [Fact]
    public async Task Accounts_OwnAccountIsChanged_SaysSoAndLeadsToTheSignIn()
    {
        Accounts.All.Add(new("2", "igor", Role.Administrator, false, false));
        var dialogs = RenderDialogs();
        var page = Render<AccountsPage>();

        await page.InvokeAsync(() => page.Find("select[aria-label='Role of maria']").Change("Viewer"));
        Assert.Contains("your own account", dialogs.Markup, StringComparison.Ordinal);
        await ClickAsync(dialogs, "Change role");

        var navigation = Services.GetRequiredService<Microsoft.AspNetCore.Components.NavigationManager>();
        await UntilAsync(() => Assert.EndsWith("/login", navigation.Uri, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Token_Created_IsShownOnce()
    {
        var dialogs = RenderDialogs();
        var page = Render<TokensPage>();

        await page.InvokeAsync(() => Button(page, "Create token").Click());
        Field(dialogs, "Name").Change("nightly");
        await ClickAsync(dialogs, "Create token");
        var secret = dialogs.Find("pre[aria-label='Token']").TextContent;
        await ClickAsync(dialogs, "I have copied it");

        Assert.Equal(TokenService.HashOf(secret), Assert.Single(_tokens.All).Hash);
        await UntilAsync(() => Assert.Contains("nightly", page.Find("table[aria-label='Tokens']").TextContent, StringComparison.Ordinal));
        Assert.DoesNotContain(secret, page.Markup + dialogs.Markup, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "Grant", "Yes")]
    [InlineData(true, "Remove", "No")]
    public async Task Token_PermissionIsChanged_ShowsIt(bool before, string button, string shown)
    {
        await TokenService.IssueAsync(Actor.Panel, "ci", Role.Administrator, 1, before, _tokens, Time, CancellationToken.None);
        var dialogs = RenderDialogs();
        var page = Render<TokensPage>();

        await page.InvokeAsync(() => page.Find($"button[aria-label^='{button} Manage accounts']").Click());
        await ClickAsync(dialogs, $"{button} permission");

        await UntilAsync(() => Assert.Equal(shown, page.Find("td:nth-child(4) > :first-child").TextContent));
        Assert.Equal(!before, _tokens.All[0].ManagesAccounts);
    }

    [Fact]
    public void Audit_Entries_AreShownWithUserAndAction()
    {
        var audit = (FakeAudit)Services.GetRequiredService<IAuditStore>();
        audit.Entries.Add(
            new AuditEntry
            {
                Number = 1,
                At = Time.GetUtcNow(),
                User = "igor",
                Token = "ci",
                From = "10.0.0.9",
                Action = "host.delete",
                Target = "host web1",
                Before = "10.0.0.1",
                Result = AuditEntry.Done,
            }
        );

        var page = Render<AuditPage>();

        var row = page.FindAll("table[aria-label='Audit log'] tbody tr")
            .Single(r => r.TextContent.Contains("host.delete", StringComparison.Ordinal))
            .TextContent;
        Assert.Contains("igor by token ci", row, StringComparison.Ordinal);
        Assert.Contains("10.0.0.9", row, StringComparison.Ordinal);
        Assert.Contains(audit.Entries, e => e.Action == "audit.read");
    }

    [Fact]
    public void Audit_ForAnOperator_IsDenied()
    {
        Access.Role = Role.Operator;

        var e = Assert.Throws<AccessDeniedException>(() => Render<AuditPage>());

        Assert.Contains("This requires the role Administrator", e.Message, StringComparison.Ordinal);
    }

    private sealed class MemoryTokens : ITokenStore
    {
        public List<ApiToken> All { get; } = [];

        public Task<IReadOnlyList<ApiToken>> ListAsync(string? userId, CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyList<ApiToken>>([.. All]);

        public Task<ApiToken?> FindAsync(string hash, CancellationToken cancellationToken) =>
            Task.FromResult(All.FirstOrDefault(t => t.Hash == hash));

        public Task AddAsync(ApiToken token, AuditEntry entry, CancellationToken cancellationToken)
        {
            All.Add(token);
            return Task.CompletedTask;
        }

        public Task SetManagesAccountsAsync(Guid id, bool allowed, AuditEntry entry, CancellationToken cancellationToken)
        {
            All.Single(t => t.Id == id).ManagesAccounts = allowed;
            return Task.CompletedTask;
        }

        public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
        {
            All.RemoveAll(t => t.Id == id);
            return Task.CompletedTask;
        }
    }
}
