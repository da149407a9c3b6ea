using Bunit;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Credentials;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class CredentialsPageTests : WebTestContext
{
    [Fact]
    public async Task Add_InvalidKey_IsNamedAtTheFieldAndNotStored()
    {
        var dialogs = RenderDialogs();
        Button(Render<CredentialsPage>(), "Add the first credential").Click();
        Field(dialogs, "Name").Change("root key");
        Field(dialogs, "Private key").Change("nonsense");

        await dialogs.InvokeAsync(() => Button(dialogs, "Add credential").Click());

        Assert.StartsWith("This is not a private key.", dialogs.Find(".field-error").TextContent, StringComparison.Ordinal);
        Assert.Empty(await Credentials.ListAsync(Token));
    }

    [Fact]
    public async Task Add_Password_IsStoredAndShownOnlyAsSet()
    {
        var dialogs = RenderDialogs();
        var page = Render<CredentialsPage>();
        await page.InvokeAsync(() => Button(page, "Add the first credential").Click());
        Field(dialogs, "Name").Change("admin");
        Field(dialogs, "Authentication").Change("Password");
        Field(dialogs, "Password").Change("hunter2hunter2");

        await dialogs.InvokeAsync(() => Button(dialogs, "Add credential").Click());

        page.WaitForAssertion(() => Assert.Contains("Password: set", page.Markup, StringComparison.Ordinal));
        var stored = Assert.Single(await Credentials.ListAsync(Token));
        Assert.Equal("hunter2hunter2", (await Credentials.OpenAsync(stored.Id, Token)).Secrets.Password);
        Assert.DoesNotContain("hunter2", page.Markup + dialogs.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_AuthenticationSwitchedBackAndForth_DropsHiddenValues()
    {
        var dialogs = RenderDialogs();
        var page = Render<CredentialsPage>();
        await page.InvokeAsync(() => Button(page, "Add the first credential").Click());
        Field(dialogs, "Name").Change("admin");
        Field(dialogs, "Authentication").Change("Password");
        Field(dialogs, "Password").Change("hunter2hunter2");
        Field(dialogs, "Authentication").Change("PrivateKey");
        Field(dialogs, "Authentication").Change("Password");

        await dialogs.InvokeAsync(() => Button(dialogs, "Add credential").Click());

        page.WaitForAssertion(() => Assert.NotEmpty(dialogs.FindAll(".field-error")));
        Assert.Empty(await Credentials.ListAsync(Token));
    }

    [Fact]
    public async Task Add_NewKeyPair_ShowsThePublicKeyAndHowToInstallIt()
    {
        var dialogs = RenderDialogs();
        var page = Render<CredentialsPage>();
        await page.InvokeAsync(() => Button(page, "Add the first credential").Click());
        Field(dialogs, "Name").Change("rack 1");
        Field(dialogs, "Authentication").Change("NewKeyPair");
        Assert.Empty(dialogs.FindAll("textarea"));

        await dialogs.InvokeAsync(() => Button(dialogs, "Add credential").Click());

        dialogs.WaitForAssertion(() =>
            Assert.Equal(
                ["ssh-ed25519 AAAAC3 clusterpanel-rack-1", "mkdir"],
                dialogs.FindAll("pre").Select(p => p.TextContent.Contains("mkdir", StringComparison.Ordinal) ? "mkdir" : p.TextContent)
            )
        );
        var stored = Assert.Single(await Credentials.ListAsync(Token));
        Assert.Equal(FakePrivateKeys.Created, (await Credentials.OpenAsync(stored.Id, Token)).Secrets.PrivateKey);
        Assert.DoesNotContain(FakePrivateKeys.Created.Split('\n')[1], page.Markup + dialogs.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PublicKey_OfAStoredKey_IsShownAgain()
    {
        await AddCredentialAsync();
        var dialogs = RenderDialogs();

        Render<CredentialsPage>().Find("button[aria-label='Public key of root key']").Click();

        dialogs.WaitForAssertion(() => Assert.Contains("clusterpanel-root-key", dialogs.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public async Task PublicKey_InstalledWithAPassword_IsOnTheChosenHost()
    {
        await AddUsableHostsAsync();
        var dialogs = RenderDialogs();
        Render<CredentialsPage>().Find("button[aria-label='Public key of root key']").Click();
        dialogs.WaitForElement("table input[type=checkbox]").Change(true);
        Field(dialogs, "One-time password").Change("hunter2");

        await ClickAsync(dialogs, "Install on 1 host");

        dialogs.WaitForAssertion(() => Assert.Contains("Installed", dialogs.Markup, StringComparison.Ordinal));
        Assert.Equal(["root@master1 hunter2"], Sessions.OneTimeLogins);
    }

    [Fact]
    public async Task Page_CredentialWithHosts_NamesThemAndLeadsToTheirList()
    {
        var hosts = await AddUsableHostsAsync();

        var page = Render<CredentialsPage>();

        var link = page.Find("td a");
        Assert.Equal(("5 hosts", $"/hosts?credential={hosts[0].CredentialId}"), (link.TextContent, link.GetAttribute("href")));
    }

    [Fact]
    public async Task Page_ScopeOfManyHosts_IsShortened()
    {
        var credential = new Credential
        {
            Name = "rack 1",
            User = "root",
            Kind = CredentialKind.Password,
            Scope = CredentialScope.Parse("10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4 10.0.0.5 10.0.0.6"),
        };
        await Credentials.AddAsync(credential, new CredentialSecrets { Password = "secret" }, Samples.Seeded, Token);

        var page = Render<CredentialsPage>();

        Assert.Contains("10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4 and 2 more", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Edit_SecretsNotReplaced_KeepsThem()
    {
        var credential = await AddCredentialAsync();
        var dialogs = RenderDialogs();
        var page = Render<CredentialsPage>();
        page.Find("button[aria-label='Edit root key']").Click();
        Assert.Empty(dialogs.FindAll("textarea"));

        Field(dialogs, "Name").Change("renamed");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save").Click());

        page.WaitForAssertion(() => Assert.Contains("renamed", page.Markup, StringComparison.Ordinal));
        Assert.Equal("secret", (await Credentials.OpenAsync(credential.Id, Token)).Secrets.PrivateKey);
    }
}
