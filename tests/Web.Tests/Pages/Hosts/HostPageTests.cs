using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Hosts;
using ClusterPanel.Web.Tests.Fakes;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class HostPageTests : WebTestContext
{
    [Fact]
    public async Task EditConnection_AnotherPort_IsStoredAndTriedAtOnce()
    {
        var (host, dialogs) = await OpenEditAsync();

        Field(dialogs, "SSH port").Change("2222");
        Field(dialogs, "User").Change("admin");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save and refresh").Click());

        await UntilAsync(() => Assert.Equal(1, Sessions.Opened));
        var stored = (await Hosts.FindAsync(host.Id, Token))!;
        Assert.Equal(("10.0.0.31:2222", "admin", host.TrustedKey), (stored.Endpoint, stored.User, stored.TrustedKey));
    }

    [Fact]
    public async Task EditConnection_InvalidPort_IsNamedAtTheField()
    {
        var (host, dialogs) = await OpenEditAsync();

        Field(dialogs, "SSH port").Change("ssh");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save and refresh").Click());

        Assert.Equal("The port must be from 1 to 65535.", dialogs.Find(".field-error").TextContent);
        Assert.Equal(22, (await Hosts.FindAsync(host.Id, Token))!.Port);
        Assert.Equal(0, Sessions.Opened);
    }

    [Fact]
    public async Task EditConnection_OperatorLeavesTheScope_IsAskedForTheSecret()
    {
        Access.Role = Role.Operator;
        var (host, dialogs) = await OpenEditAsync();

        Field(dialogs, "Address").Change("192.0.2.66");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save and refresh").Click());
        Assert.Equal("10.0.0.31", (await Hosts.FindAsync(host.Id, Token))!.Address);
        Field(dialogs, "Private key of the credential").Change("secret");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save and refresh").Click());

        await UntilAsync(() => Assert.Equal(1, Sessions.Opened));
        Assert.Equal("192.0.2.66", (await Hosts.FindAsync(host.Id, Token))!.Address);
    }

    [Fact]
    public async Task EditConnection_BastionIsChosen_IsShownOnThePage()
    {
        var jump = Samples.Usable("jump", "192.0.2.1", (await AddCredentialAsync()).Id);
        await Hosts.AddAsync([jump], Samples.Seeded, Token);
        var (host, dialogs) = await OpenEditAsync(jump.CredentialId);

        Field(dialogs, "Bastion").Change(jump.Id.ToString());
        await dialogs.InvokeAsync(() => Button(dialogs, "Save and refresh").Click());

        await UntilAsync(() => Assert.Equal(1, Sessions.Opened));
        Assert.Equal(jump.Id, (await Hosts.FindAsync(host.Id, Token))!.BastionId);
        var page = Render<HostPage>(p => p.Add(c => c.Id, host.Id));
        await UntilAsync(() => Assert.Equal("jump", page.Find($"a[href='/hosts/{jump.Id}']").TextContent));
    }

    [Fact]
    public async Task Page_KeyNotApproved_OffersToApproveIt()
    {
        var credential = await AddCredentialAsync();
        var host = new Host
        {
            Name = "new",
            Address = "10.0.0.51",
            CredentialId = credential.Id,
        };
        await Hosts.AddAsync([host], Samples.Seeded, Token);
        var dialogs = RenderDialogs();
        var page = Render<HostPage>(p => p.Add(c => c.Id, host.Id));

        await UntilAsync(() => Button(page, "Approve key"));
        await page.InvokeAsync(() => Button(page, "Approve key").Click());

        await UntilAsync(() => Assert.Equal(SampleSessions.KeyOf("10.0.0.51").Fingerprint, dialogs.Find("td.fingerprint").TextContent));
    }

    private async Task<(Host Host, IRenderedComponent<MudDialogProvider> Dialogs)> OpenEditAsync(Guid? credential = null)
    {
        var host = Samples.Usable("spare", "10.0.0.31", credential ?? (await AddCredentialAsync()).Id);
        await Hosts.AddAsync([host], Samples.Seeded, Token);
        var dialogs = RenderDialogs();
        var page = Render<HostPage>(p => p.Add(c => c.Id, host.Id));
        await UntilAsync(() => Button(page, "Edit connection"));
        await page.InvokeAsync(() => Button(page, "Edit connection").Click());
        return (host, dialogs);
    }
}
